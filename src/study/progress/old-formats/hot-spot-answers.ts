/** A log can hold a hot-spot answer to a question that's now a single choice between the same options. */
import type { AttemptItem } from '#study/assessment/assessment.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';

/** Returns the stored response in the item's current kind, or `undefined` if it can't be read as an answer to it. */
export function convertStoredResponse(item: AttemptItem, response: ItemResponse): ItemResponse | undefined {
  if (response.kind === item.kind) return response;
  const isSameChoice =
    response.kind === 'hot-spot' && item.kind === 'single' && item.options.some(({ id }) => id === response.chosen);
  return isSameChoice ? { ...response, kind: 'single' } : undefined;
}
