import type { RepairKit, RepairSwitch } from '#content/puzzles/puzzle.ts';
import { sumSwitchCosts } from '#content/puzzles/repair.ts';
import { Prose } from '#view/figures/prose.tsx';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './repair.module.css';

interface RepairSwitchesProps {
  readonly kit: RepairKit;
  /** The switches that are on, in the order of the kit. */
  readonly enabledSwitches: readonly RepairSwitch[];
  readonly onChange: (on: readonly RepairSwitch[]) => void;
}

/** The parts from which a repair is built, and how much of the budget they take. */
export function RepairSwitches({ kit: { switches, budget }, enabledSwitches, onChange }: RepairSwitchesProps) {
  const spent = sumSwitchCosts(enabledSwitches);
  const toggle = (part: RepairSwitch) => {
    const next = switches.filter((each) => enabledSwitches.includes(each) !== (each === part));
    onChange(next);
    announce(`${spendingWords(sumSwitchCosts(next), budget)}.`);
  };
  useShortcuts(createDigitShortcuts(switches, toggle));
  return (
    <fieldset class={styles.switches}>
      <legend class="hidden-text">Build your fix</legend>
      <p class={styles.budget} data-over={spent > budget}>
        {spendingWords(spent, budget)}
        <Coins count={Math.max(budget, spent)} filled={spent} />
      </p>
      {switches.map((part, index) => (
        <label key={part.id}>
          <input
            type="checkbox"
            role="switch"
            aria-checked={enabledSwitches.includes(part)}
            checked={enabledSwitches.includes(part)}
            onChange={() => toggle(part)}
          />
          <span>
            <Prose text={part.text} /> <KeyHint name={index + 1} />
          </span>
          <small>
            <Coins count={part.cost} filled={part.cost} />
            costs {part.cost}
          </small>
        </label>
      ))}
    </fieldset>
  );
}

const spendingWords = (spent: number, budget: number): string =>
  spent > budget ? `${spent - budget} over your budget of ${budget}` : `${spent} of ${budget} spent`;

const Coins = ({ count, filled }: { readonly count: number; readonly filled: number }) => (
  <span class={styles.coins} aria-hidden="true">
    {Array.from({ length: count }, (_, coin) => (
      <i key={coin} data-filled={coin < filled} />
    ))}
  </span>
);
