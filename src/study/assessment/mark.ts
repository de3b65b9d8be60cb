import { assert } from '#base/assert.ts';
import type { Item } from '#content/questions/item.ts';
import { type Response, rulesOf } from './item-kinds.ts';
import type { Marked } from './response.ts';

/** Marks a response to an item. It is only right if all of it is right, and the score says how much of it was. */
export function mark(item: Item, response: Response): Marked {
  assert(
    response.kind === item.kind,
    `a response of kind ${response.kind} does not answer an item of kind ${item.kind}`,
  );
  const score = rulesOf(item).score(item, response);
  return { isRight: score === 1, score };
}
