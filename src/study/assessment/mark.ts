import { assert } from '#base/assert.ts';
import type { AttemptItem } from './assessment.ts';
import { markCase, type CaseResponse } from './cases/case-answer.ts';
import { type ItemResponse, getItemRules } from './item-kinds.ts';
import type { MarkResult } from './response.ts';

/** Marks a response to an item. `isRight` is only true if all of it is correct, and `score` gives partial credit. */
export function markResponse(item: AttemptItem, response: ItemResponse): MarkResult {
  assert(
    response.kind === item.kind,
    `a response of kind ${response.kind} does not answer an item of kind ${item.kind}`,
  );
  if (item.kind === 'case') return markCase(item, response as CaseResponse);
  const score = getItemRules(item).score(item, response);
  return { isRight: score === 1, score };
}
