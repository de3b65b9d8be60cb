import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './match-columns.module.css';
import optionStyles from './option-row.module.css';

type Side = 'left' | 'right';

interface MatchColumnsProps {
  readonly cards: Readonly<Record<Side, readonly { readonly id: string; readonly text: ComponentChildren }[]>>;
  /** Maps the ID of each matched card on the left to the ID of its partner on the right. */
  readonly matches: Readonly<Record<string, string>>;
  readonly onMatch: (matches: Readonly<Record<string, string>>) => void;
}

/**
 * The number of colour and line style combinations. Pairs take them in turn, so that crossing lines can be told apart.
 */
const PAIR_STYLE_COUNT = 5;

const SIDE_LABELS = { left: 'Items to match', right: 'Possible matches' } as const;

/** Two columns of cards. Tapping a card on each side joins them with a line, and unpairs their previous partners. */
export function MatchColumns({ cards, matches, onMatch }: MatchColumnsProps) {
  const baseId = useId();
  // The card that's waiting for a partner. At most one side is set.
  const [selection, setSelection] = useState<Partial<Record<Side, string>>>({});
  const currentPairs = Object.entries(matches).map(([left, right]) => ({ left, right }));
  const getElementId = (side: Side, id: string) => `${baseId}-${side}-${id}`;
  const getCardText = (side: Side, id: string) => document.getElementById(getElementId(side, id))?.textContent;
  const getCardCentreY = (side: Side, id: string) =>
    `${(100 * (cards[side].findIndex((card) => card.id === id) + 0.5)) / cards[side].length}%`;
  const getPairStyleIndex = (leftId: string) => cards.left.findIndex(({ id }) => id === leftId) % PAIR_STYLE_COUNT;

  const handleTap = (side: Side, id: string) => {
    if (selection[side] === id) return setSelection({});
    const { left, right }: typeof selection = { ...selection, [side]: id };
    if (left === undefined || right === undefined) return setSelection({ [side]: id });
    const nextPairs = [...currentPairs.filter((pair) => pair.left !== left && pair.right !== right), { left, right }];
    setSelection({});
    onMatch(Object.fromEntries(nextPairs.map((pair) => [pair.left, pair.right])));
    announce(
      `${getCardText('left', left)}: ${getCardText('right', right)}. ${nextPairs.length} of ${cards.left.length} matched.`,
    );
  };
  const renderColumn = (side: Side, oppositeSide: Side) => (
    <div class={styles.side} role="group" aria-label={SIDE_LABELS[side]}>
      {cards[side].map(({ id, text }) => {
        const pair = currentPairs.find((candidate) => candidate[side] === id);
        const partnerId = pair?.[oppositeSide];
        return (
          <button
            key={id}
            id={getElementId(side, id)}
            type="button"
            data-print="yes"
            class={optionStyles.box}
            name={side}
            value={id}
            data-pair={pair && getPairStyleIndex(pair.left)}
            aria-pressed={selection[side] === id}
            aria-describedby={partnerId && `${baseId} ${getElementId(oppositeSide, partnerId)}`}
            onClick={() => handleTap(side, id)}
          >
            <span>{text}</span>
          </button>
        );
      })}
    </div>
  );
  return (
    <div class={styles.columns}>
      {renderColumn('left', 'right')}
      <svg class={styles.lines} aria-hidden="true">
        {currentPairs.map(({ left, right }) => (
          <g key={left} data-pair={getPairStyleIndex(left)}>
            <circle cy={getCardCentreY('left', left)} r="2.5" />
            <line y1={getCardCentreY('left', left)} x2="100%" y2={getCardCentreY('right', right)} />
            <circle cx="100%" cy={getCardCentreY('right', right)} r="2.5" />
          </g>
        ))}
      </svg>
      {renderColumn('right', 'left')}
      <span id={baseId} hidden>
        Matched with
      </span>
    </div>
  );
}
