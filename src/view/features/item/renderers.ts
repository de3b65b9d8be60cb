/** Maps each kind of item to its renderer. To add one, see docs/how-to/add-a-kind-of-question.md. */
import type { ItemKind } from '#study/assessment/item-rules.ts';
import type { ItemAnswer, ItemResponse } from '#study/assessment/item-kinds.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import type { Item, ItemOf } from '#content/questions/item.ts';
import type { AnswerDraft } from './answer-draft.ts';
import type { ItemRenderer } from './item-renderer.ts';
import { clozeRenderer } from './kinds/cloze.tsx';
import { hotSpotRenderer } from './kinds/hot-spot.tsx';
import { matchingRenderer } from './kinds/matching.tsx';
import { multipleRenderer } from './kinds/multiple.tsx';
import { numericRenderer } from './kinds/numeric.tsx';
import { orderingRenderer } from './kinds/ordering.tsx';
import { predictRenderer } from './kinds/predict.tsx';
import { singleRenderer } from './kinds/single.tsx';

const renderersByKind: { readonly [Kind in ItemKind]: ItemRenderer<ItemOf<Kind>, ItemAnswer<Kind>> } = {
  single: singleRenderer,
  multiple: multipleRenderer,
  ordering: orderingRenderer,
  matching: matchingRenderer,
  numeric: numericRenderer,
  cloze: clozeRenderer,
  'hot-spot': hotSpotRenderer,
  predict: predictRenderer,
};

export const getItemRenderer = ({ kind }: Item) => renderersByKind[kind] as ItemRenderer<Item, AnswerForm>;

/** Converts a draft to a response, or returns `undefined` if it's incomplete. */
export function draftToResponse(item: Item, draft: AnswerDraft): ItemResponse | undefined {
  const answer = getItemRenderer(item).draftToAnswer(draft, item);
  return answer && ({ kind: item.kind, ...answer } as ItemResponse);
}
