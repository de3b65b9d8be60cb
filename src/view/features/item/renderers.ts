/** How each kind of item is drawn. docs/how-to/add-a-kind-of-question.md says how to add one. */
import type { ItemKind } from '#study/assessment/item-rules.ts';
import type { AnswerTo, Response } from '#study/assessment/item-kinds.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import type { Item, ItemOf } from '#content/questions/item.ts';
import type { AnswerDraft } from './answer-draft.ts';
import type { DrawnKind } from './item-renderer.ts';
import { drawnCloze } from './kinds/cloze.tsx';
import { drawnHotSpot } from './kinds/hot-spot.tsx';
import { drawnMatching } from './kinds/matching.tsx';
import { drawnMultiple } from './kinds/multiple.tsx';
import { drawnNumeric } from './kinds/numeric.tsx';
import { drawnOrdering } from './kinds/ordering.tsx';
import { drawnPredict } from './kinds/predict.tsx';
import { drawnSingle } from './kinds/single.tsx';

const drawnKinds: { readonly [Kind in ItemKind]: DrawnKind<ItemOf<Kind>, AnswerTo<Kind>> } = {
  single: drawnSingle,
  multiple: drawnMultiple,
  ordering: drawnOrdering,
  matching: drawnMatching,
  numeric: drawnNumeric,
  cloze: drawnCloze,
  'hot-spot': drawnHotSpot,
  predict: drawnPredict,
};

export const drawnKindOf = ({ kind }: Item) => drawnKinds[kind] as DrawnKind<Item, AnswerForm>;

/** The answer that a draft amounts to, or `undefined` while something is missing. */
export function responseOf(item: Item, draft: AnswerDraft): Response | undefined {
  const answer = drawnKindOf(item).answerIn(draft, item);
  return answer && ({ kind: item.kind, ...answer } as Response);
}
