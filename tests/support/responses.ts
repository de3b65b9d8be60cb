import type { ForAuthors } from '#assessment/item-rules.ts';
import { forAuthors, type Response } from '#assessment/kinds.ts';
import type { AnswerForm } from '#assessment/response.ts';
import type { Item } from '#content/questions/item.ts';

/** A right or a wrong response to an item of any kind. */
export function responseTo(item: Item, isRight: boolean): Response {
  const { answer } = forAuthors[item.kind] as ForAuthors<Item, AnswerForm>;
  return { kind: item.kind, ...answer(item, isRight) } as Response;
}
