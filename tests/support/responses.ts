import type { ForAuthors } from '#study/assessment/item-rules.ts';
import { forAuthors, type Response } from '#study/assessment/item-kinds.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';

/** A right or a wrong response to an item of any kind. */
export function responseTo(item: Item, isRight: boolean): Response {
  const { answer } = forAuthors[item.kind] as ForAuthors<Item, AnswerForm>;
  return { kind: item.kind, ...answer(item, isRight) } as Response;
}
