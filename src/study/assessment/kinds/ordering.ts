import { type Random, shuffle } from '#base/random.ts';
import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { computeFractionWhere, toItemChoice } from './options.ts';

interface OrderingAnswer {
  readonly order: readonly string[];
}

export const orderingRules: ItemRules<ItemOf<'ordering'>, OrderingAnswer> = {
  arrange: ({ steps }, random) => ({ parts: shuffleOutOfOrder(steps.map(toItemChoice), random) }),
  /**
   * Takes each two consecutive steps of the solution, and returns the fraction of those pairs that the learner put in
   * the correct relative order. For the solution A, B, C, the answer B, A, C scores 0.5.
   */
  score: ({ steps }, { order }) => {
    const positionById = new Map(order.map((id, index) => [id, index]));
    // A step that's missing from the answer gets `NaN`, which fails every comparison.
    const positions = steps.map(({ id }) => positionById.get(id) ?? Number.NaN);
    return computeFractionWhere(positions.slice(1), (position, index) => position > (positions[index] ?? Number.NaN));
  },
};

/**
 * Shuffles the values, but never returns them in their original order, because an ordering task must not start out
 * solved.
 */
function shuffleOutOfOrder<Value>(values: readonly Value[], random: Random): readonly Value[] {
  const shuffledValues = shuffle(values, random);
  const isSolved = shuffledValues.every((value, index) => value === values[index]);
  return isSolved ? [...shuffledValues.slice(1), ...shuffledValues.slice(0, 1)] : shuffledValues;
}

export const orderingItemAuthoring: ItemAuthoring<ItemOf<'ordering'>, OrderingAnswer> = {
  sample: {
    steps: [
      { id: 'a', text: 'Step a', why: 'It follows.' },
      { id: 'b', text: 'Step b', why: 'It follows.' },
      { id: 'c', text: 'Step c', why: 'It follows.' },
      { id: 'd', text: 'Step d', why: 'It follows.' },
    ],
  },
  answer: ({ steps }, isRight) => {
    const order = steps.map(({ id }) => id);
    return { order: isRight ? order : order.toReversed() };
  },
};
