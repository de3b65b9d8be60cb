import { shuffle } from '#base/random.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { computeFractionWhere } from './options.ts';

interface MatchingAnswer {
  /** Maps each pair's ID to the ID of the pair or spare whose right-hand side was chosen for it. */
  readonly matches: Readonly<Record<string, string>>;
}

export const matchingRules: ItemRules<ItemOf<'matching'>, MatchingAnswer> = {
  arrange: ({ pairs, spares = [] }, random) => ({
    parts: shuffle(
      [...pairs, ...spares].map(({ id, right }) => ({ id, text: right })),
      random,
    ),
  }),
  /**
   * The fraction of pairs that were matched correctly. If two pairs have the same right-hand text, either is accepted.
   */
  score: ({ pairs }, { matches }) =>
    computeFractionWhere(pairs, ({ id, right }) => pairs.find((pair) => pair.id === matches[id])?.right === right),
};

export const matchingItemAuthoring: ItemAuthoring<ItemOf<'matching'>, MatchingAnswer> = {
  sample: {
    pairs: [
      { id: 'crash', left: 'Crash', right: 'A machine stops', why: 'So named.' },
      { id: 'cut', left: 'Cut', right: 'A link stops', why: 'So named.' },
      { id: 'pause', left: 'Pause', right: 'A machine waits', why: 'So named.' },
      { id: 'partition', left: 'Partition', right: 'A link stops', why: 'So named.' },
    ],
    spares: [{ id: 'lie', right: 'A machine lies', why: 'None of the four does that.' }],
  },
  /** For an incorrect answer, each pair gets the previous pair's right-hand side. */
  answer: ({ pairs }, isRight) => ({
    matches: Object.fromEntries(pairs.map(({ id }, index) => [id, pairs.at(isRight ? index : index - 1)?.id ?? id])),
  }),
  findErrors: ({ pairs, spares = [] }) =>
    spares.flatMap((spare, index) =>
      pairs.some(({ id, right }) => id === spare.id || isSameText(right, spare.right))
        ? [{ path: `spares[${index}]`, reason: 'a spare has an id and a text that no pair has' }]
        : [],
    ),
};

const isSameText = (a: string, b: string): boolean =>
  markupToPlainText(a).toLowerCase() === markupToPlainText(b).toLowerCase();
