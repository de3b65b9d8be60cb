/** The registry of item kinds that a check can ask. To add one, see docs/how-to/add-a-kind-of-question.md. */
import type { Item, ItemOf } from '#content/questions/item.ts';
import type { CaseResponse } from './cases/case-answer.ts';
import type { ItemAuthoring, ItemKind, ItemRules } from './item-rules.ts';
import { clozeItemAuthoring, clozeRules } from './kinds/cloze.ts';
import { hotSpotItemAuthoring, hotSpotRules } from './kinds/hot-spot.ts';
import { matchingItemAuthoring, matchingRules } from './kinds/matching.ts';
import { multiSelectItemAuthoring, multiSelectRules } from './kinds/multiple.ts';
import { numericItemAuthoring, numericRules } from './kinds/numeric.ts';
import { orderingItemAuthoring, orderingRules } from './kinds/ordering.ts';
import { predictItemAuthoring, predictItemRules } from './kinds/predict.ts';
import { singleItemAuthoring, singleRules } from './kinds/single.ts';

const itemRules = {
  single: singleRules,
  multiple: multiSelectRules,
  ordering: orderingRules,
  matching: matchingRules,
  numeric: numericRules,
  cloze: clozeRules,
  'hot-spot': hotSpotRules,
  predict: predictItemRules,
} satisfies { readonly [Kind in ItemKind]: ItemRules<ItemOf<Kind>, never> };

/** For authoring tools and tests only. Pages must not use this table, or they'd download a sample of every kind. */
export const itemAuthoring: { readonly [Kind in ItemKind]: ItemAuthoring<ItemOf<Kind>, ItemAnswer<Kind>> } = {
  single: singleItemAuthoring,
  multiple: multiSelectItemAuthoring,
  ordering: orderingItemAuthoring,
  matching: matchingItemAuthoring,
  numeric: numericItemAuthoring,
  cloze: clozeItemAuthoring,
  'hot-spot': hotSpotItemAuthoring,
  predict: predictItemAuthoring,
};

/** The type of a learner's answer to this kind of item. */
export type ItemAnswer<Kind extends ItemKind> = Parameters<(typeof itemRules)[Kind]['score']>[1];

/** An answer in the form that the log stores. */
export type ItemResponse = { [Kind in ItemKind]: { readonly kind: Kind } & ItemAnswer<Kind> }[ItemKind] | CaseResponse;

/**
 * Returns the rules for the item's kind. Only call them with that same item and a response of its kind, because the
 * cast hides that link from the compiler.
 */
export const getItemRules = ({ kind }: Item) => itemRules[kind] as ItemRules<Item, ItemResponse>;
