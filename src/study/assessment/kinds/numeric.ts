import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';

interface NumericAnswer {
  readonly value: number;
}

export const numericRules: ItemRules<ItemOf<'numeric'>, NumericAnswer> = {
  /**
   * An answer exactly at the tolerance is accepted, even if floating-point rounding puts it slightly outside. For
   * example, `0.4 - 0.1` is just above 0.3.
   */
  score: ({ answer, tolerance }, { value }) => {
    const epsilon = 1e-9 * Math.max(1, Math.abs(answer), tolerance);
    return Math.abs(value - answer) <= tolerance + epsilon ? 1 : 0;
  },
};

type NumericItem = ItemOf<'numeric'>;

/**
 * Finds the trap (a likely wrong answer) that explains a wrong number, or returns `undefined`. A trap has the same
 * relative tolerance as the answer: if the answer is 30 ± 1, a trap of 0.1 explains 0.1 but not 1. If several traps
 * match, the nearest one wins.
 */
export function findTrap(
  { answer, tolerance, traps }: Pick<NumericItem, 'answer' | 'tolerance' | 'traps'>,
  value: number,
): NumericItem['traps'][number] | undefined {
  const relativeTolerance = answer === 0 ? 0 : tolerance / Math.abs(answer);
  return traps
    .map((trap) => ({ trap, distance: Math.abs(value - trap.value) }))
    .filter(({ trap, distance }) => distance <= relativeTolerance * Math.abs(trap.value))
    .toSorted((a, b) => a.distance - b.distance)[0]?.trap;
}

export const numericItemAuthoring: ItemAuthoring<ItemOf<'numeric'>, NumericAnswer> = {
  sample: {
    answer: 0.3,
    tolerance: 0.2,
    unit: 's',
    why: 'Add them.',
    traps: [{ value: 3, why: 'A factor of ten.' }],
  },
  answer: ({ answer, traps }, isRight) => ({ value: isRight ? answer : (traps[0]?.value ?? Number.NaN) }),
  findErrors: ({ answer, tolerance, traps }) =>
    traps.flatMap(({ value }, index) =>
      Math.abs(value - answer) <= tolerance
        ? [{ path: `traps[${index}]`, reason: 'this wrong answer would count as right' }]
        : [],
    ),
};
