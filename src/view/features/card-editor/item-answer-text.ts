import type { Item } from '#content/questions/item.ts';

/**
 * Returns a question's correct answer and its explanation, for the back of a card. Returns `undefined` if the question
 * needs its diagram, or if it neither has options nor is numeric.
 */
export function getItemAnswerText(item: Item): string | undefined {
  if (item.picture || 'run' in item) return undefined;
  if ('options' in item) {
    return item.options.flatMap(({ isRight, text, why }) => (isRight ? `${text}\n${why}` : [])).join('\n\n');
  }
  return item.kind === 'numeric' ? `${item.answer} ${item.unit}\n${item.why}` : undefined;
}
