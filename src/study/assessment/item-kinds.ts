/** The kinds of item that a check can ask. docs/how-to/add-a-kind-of-question.md says how to add one. */
import type { Item, ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemKind, ItemRules } from './item-rules.ts';
import { clozeItemAuthoring, clozeRules } from './kinds/cloze.ts';
import { hotSpotItemAuthoring, hotSpotRules } from './kinds/hot-spot.ts';
import { matchingItemAuthoring, matchingRules } from './kinds/matching.ts';
import { multipleItemAuthoring, multipleRules } from './kinds/multiple.ts';
import { numericItemAuthoring, numericRules } from './kinds/numeric.ts';
import { orderingItemAuthoring, orderingRules } from './kinds/ordering.ts';
import { predictItemAuthoring, predictItemRules } from './kinds/predict.ts';
import { singleItemAuthoring, singleRules } from './kinds/single.ts';

const itemRules = {
  single: singleRules,
  multiple: multipleRules,
  ordering: orderingRules,
  matching: matchingRules,
  numeric: numericRules,
  cloze: clozeRules,
  'hot-spot': hotSpotRules,
  predict: predictItemRules,
} satisfies { readonly [Kind in ItemKind]: ItemRules<ItemOf<Kind>, never> };

/** Only for authors and tests: no page may use this table, because it holds a sample of each kind. */
export const itemAuthoring: { readonly [Kind in ItemKind]: ItemAuthoring<ItemOf<Kind>, ItemAnswer<Kind>> } = {
  single: singleItemAuthoring,
  multiple: multipleItemAuthoring,
  ordering: orderingItemAuthoring,
  matching: matchingItemAuthoring,
  numeric: numericItemAuthoring,
  cloze: clozeItemAuthoring,
  'hot-spot': hotSpotItemAuthoring,
  predict: predictItemAuthoring,
};

/** What a learner answers to an item of this kind. */
export type ItemAnswer<Kind extends ItemKind> = Parameters<(typeof itemRules)[Kind]['score']>[1];

/** An answer as the log keeps it. */
export type ItemResponse = { [Kind in ItemKind]: { readonly kind: Kind } & ItemAnswer<Kind> }[ItemKind];

export const getItemRules = ({ kind }: Item) => itemRules[kind] as ItemRules<Item, ItemResponse>;
