import { type Random, shuffle } from '#base/random.ts';
import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { computeFractionMatching, toItemChoice } from './options.ts';

interface StepsInOrder {
  readonly order: readonly string[];
}

export const orderingRules: ItemRules<ItemOf<'ordering'>, StepsInOrder> = {
  arrange: ({ steps }, random) => ({ parts: disordered(steps.map(toItemChoice), random) }),
  /** The share of neighbouring steps that the learner put in the right order relative to each other. */
  score: ({ steps }, { order }) => {
    const indexOf = new Map(order.map((id, index) => [id, index]));
    const indexes = steps.map(({ id }) => indexOf.get(id) ?? Number.NaN);
    return computeFractionMatching(indexes.slice(1), (position, index) => position > (indexes[index] ?? Number.NaN));
  },
};

/**
 * Shuffles the values, but never returns them in their original order, because an ordering task must not start out
 * solved.
 */
function disordered<Value>(values: readonly Value[], random: Random): readonly Value[] {
  const order = shuffle(values, random);
  const isSolved = order.every((value, index) => value === values[index]);
  return isSolved ? [...order.slice(1), ...order.slice(0, 1)] : order;
}

export const orderingItemAuthoring: ItemAuthoring<ItemOf<'ordering'>, StepsInOrder> = {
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
