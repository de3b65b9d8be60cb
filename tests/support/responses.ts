import type { ItemAuthoring } from '#study/assessment/item-rules.ts';
import { itemAuthoring, type ItemResponse } from '#study/assessment/item-kinds.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import type { AttemptItem } from '#study/assessment/assessment.ts';
import { APPROVAL, buildCaseResponse, getCaseKey } from '#study/assessment/cases/case-answer.ts';
import type { Item } from '#content/questions/item.ts';

/** Builds a correct or incorrect response to an item of any kind. */
export function buildItemResponse(item: AttemptItem, isRight: boolean): ItemResponse {
  if (item.kind === 'case') {
    const choices = [...item.sentences.map(({ id }) => id), APPROVAL];
    const sentence = choices.find((id) => (id === getCaseKey(item)) === isRight)!;
    return buildCaseResponse({ sentence, question: item.question })!;
  }
  const { answer } = itemAuthoring[item.kind] as ItemAuthoring<Item, AnswerForm>;
  return { kind: item.kind, ...answer(item, isRight) } as ItemResponse;
}
