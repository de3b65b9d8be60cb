import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './match-columns.module.css';
import optionCss from './option-row.module.css';

type Side = 'left' | 'right';

interface MatchColumnsProps {
  readonly cards: Readonly<Record<Side, readonly { readonly id: string; readonly text: ComponentChildren }[]>>;
  /** Maps the id of a card on the left to the id of its partner on the right. */
  readonly matches: Readonly<Record<string, string>>;
  readonly onMatch: (matches: Readonly<Record<string, string>>) => void;
}

/** Each pair has a colour and a kind of line of its own, so that crossing lines can be told apart. */
const PAIR_COLOURS = 5;

const sideNames = { left: 'Items to match', right: 'Possible matches' } as const;

/** Two columns of cards. Tapping one card on each side joins them with a line, and frees their earlier partners. */
export function MatchColumns({ cards, matches, onMatch }: MatchColumnsProps) {
  const baseId = useId();
  const [held, setHeld] = useState<Partial<Record<Side, string>>>({});
  const joined = Object.entries(matches).map(([left, right]) => ({ left, right }));
  const elementId = (side: Side, id: string) => `${baseId}-${side}-${id}`;
  const textOf = (side: Side, id: string) => document.getElementById(elementId(side, id))?.textContent;
  const middleOf = (side: Side, id: string) =>
    `${(100 * (cards[side].findIndex((card) => card.id === id) + 0.5)) / cards[side].length}%`;
  const colourOf = (left: string) => cards.left.findIndex(({ id }) => id === left) % PAIR_COLOURS;

  const tap = (side: Side, id: string) => {
    if (held[side] === id) return setHeld({});
    const { left, right }: typeof held = { ...held, [side]: id };
    if (left === undefined || right === undefined) return setHeld({ [side]: id });
    const pairs = [...joined.filter((pair) => pair.left !== left && pair.right !== right), { left, right }];
    setHeld({});
    onMatch(Object.fromEntries(pairs.map((pair) => [pair.left, pair.right])));
    announce(`${textOf('left', left)}: ${textOf('right', right)}. ${pairs.length} of ${cards.left.length} matched.`);
  };
  const column = (side: Side, other: Side) => (
    <div class={styles.side} role="group" aria-label={sideNames[side]}>
      {cards[side].map(({ id, text }) => {
        const pair = joined.find((each) => each[side] === id);
        const partner = pair?.[other];
        return (
          <button
            key={id}
            id={elementId(side, id)}
            type="button"
            data-print="yes"
            class={optionCss.box}
            name={side}
            value={id}
            data-pair={pair && colourOf(pair.left)}
            aria-pressed={held[side] === id}
            aria-describedby={partner && `${baseId} ${elementId(other, partner)}`}
            onClick={() => tap(side, id)}
          >
            <span>{text}</span>
          </button>
        );
      })}
    </div>
  );
  return (
    <div class={styles.columns}>
      {column('left', 'right')}
      <svg class={styles.lines} aria-hidden="true">
        {joined.map(({ left, right }) => (
          <g key={left} data-pair={colourOf(left)}>
            <circle cy={middleOf('left', left)} r="2.5" />
            <line y1={middleOf('left', left)} x2="100%" y2={middleOf('right', right)} />
            <circle cx="100%" cy={middleOf('right', right)} r="2.5" />
          </g>
        ))}
      </svg>
      {column('right', 'left')}
      <span id={baseId} hidden>
        Matched with
      </span>
    </div>
  );
}
