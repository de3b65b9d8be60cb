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
  readonly onChange: (enabledSwitches: readonly RepairSwitch[]) => void;
}

/** The switches that a fix is built from, and how much of the budget they use. */
export function RepairSwitches({ kit: { switches, budget }, enabledSwitches, onChange }: RepairSwitchesProps) {
  const totalCost = sumSwitchCosts(enabledSwitches);
  const toggle = (repairSwitch: RepairSwitch) => {
    const nextEnabled = switches.filter(
      (candidate) => enabledSwitches.includes(candidate) !== (candidate === repairSwitch),
    );
    onChange(nextEnabled);
    announce(`${describeSpending(sumSwitchCosts(nextEnabled), budget)}.`);
  };
  useShortcuts(createDigitShortcuts(switches, toggle));
  return (
    <fieldset class={styles.switches}>
      <legend class="hidden-text">Build your fix</legend>
      <p class={styles.budget} data-over={totalCost > budget}>
        {describeSpending(totalCost, budget)}
        <Coins count={Math.max(budget, totalCost)} filled={totalCost} />
      </p>
      {switches.map((repairSwitch, index) => (
        <label key={repairSwitch.id}>
          <input
            type="checkbox"
            role="switch"
            aria-checked={enabledSwitches.includes(repairSwitch)}
            checked={enabledSwitches.includes(repairSwitch)}
            onChange={() => toggle(repairSwitch)}
          />
          <span>
            <Prose text={repairSwitch.text} /> <KeyHint name={index + 1} />
          </span>
          <small>
            <Coins count={repairSwitch.cost} filled={repairSwitch.cost} />
            costs {repairSwitch.cost}
          </small>
        </label>
      ))}
    </fieldset>
  );
}

const describeSpending = (totalCost: number, budget: number): string =>
  totalCost > budget ? `${totalCost - budget} over your budget of ${budget}` : `${totalCost} of ${budget} spent`;

/** A row of `count` coins, of which the first `filled` are filled in. */
const Coins = ({ count, filled }: { readonly count: number; readonly filled: number }) => (
  <span class={styles.coins} aria-hidden="true">
    {Array.from({ length: count }, (_, index) => (
      <i key={index} data-filled={index < filled} />
    ))}
  </span>
);
