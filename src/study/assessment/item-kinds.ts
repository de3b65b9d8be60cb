/** The kinds of item that a check can ask. docs/how-to/add-a-kind-of-question.md says how to add one. */
import type { Item, ItemOf } from '#content/questions/item.ts';
import type { ForAuthors, ItemKind, ItemRules } from './item-rules.ts';
import { clozeForAuthors, clozeRules } from './kinds/cloze.ts';
import { hotSpotForAuthors, hotSpotRules } from './kinds/hot-spot.ts';
import { matchingForAuthors, matchingRules } from './kinds/matching.ts';
import { multipleForAuthors, multipleRules } from './kinds/multiple.ts';
import { numericForAuthors, numericRules } from './kinds/numeric.ts';
import { orderingForAuthors, orderingRules } from './kinds/ordering.ts';
import { predictForAuthors, predictRules } from './kinds/predict.ts';
import { singleForAuthors, singleRules } from './kinds/single.ts';

const itemRules = {
  single: singleRules,
  multiple: multipleRules,
  ordering: orderingRules,
  matching: matchingRules,
  numeric: numericRules,
  cloze: clozeRules,
  'hot-spot': hotSpotRules,
  predict: predictRules,
} satisfies { readonly [Kind in ItemKind]: ItemRules<ItemOf<Kind>, never> };

/** Only for authors and tests: no page may use this table, because it holds a sample of each kind. */
export const forAuthors: { readonly [Kind in ItemKind]: ForAuthors<ItemOf<Kind>, AnswerTo<Kind>> } = {
  single: singleForAuthors,
  multiple: multipleForAuthors,
  ordering: orderingForAuthors,
  matching: matchingForAuthors,
  numeric: numericForAuthors,
  cloze: clozeForAuthors,
  'hot-spot': hotSpotForAuthors,
  predict: predictForAuthors,
};

/** What a learner answers to an item of this kind. */
export type AnswerTo<Kind extends ItemKind> = Parameters<(typeof itemRules)[Kind]['score']>[1];

/** An answer as the log keeps it. */
export type Response = { [Kind in ItemKind]: { readonly kind: Kind } & AnswerTo<Kind> }[ItemKind];

export const rulesOf = ({ kind }: Item) => itemRules[kind] as ItemRules<Item, Response>;
