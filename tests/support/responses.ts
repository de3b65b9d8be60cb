import type { ItemAuthoring } from '#study/assessment/item-rules.ts';
import { itemAuthoring, type ItemResponse } from '#study/assessment/item-kinds.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';

/** Builds a correct or incorrect response to an item of any kind. */
export function buildItemResponse(item: Item, isRight: boolean): ItemResponse {
  const { answer } = itemAuthoring[item.kind] as ItemAuthoring<Item, AnswerForm>;
  return { kind: item.kind, ...answer(item, isRight) } as ItemResponse;
}
