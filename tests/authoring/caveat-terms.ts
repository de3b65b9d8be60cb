import { expect } from 'vitest';

/**
 * Expects `text` to contain each caveat. A caveat such as `'outbox, unpublished'` is a comma-separated list of
 * technical terms. One sentence must contain all of them, in any order, so the wording around them can change. Terms
 * are matched as substrings, ignoring case.
 *
 * Choose terms that don't appear together in any other sentence of the text, or deleting the caveat would go unnoticed.
 * This can't tell whether the sentence is still true, so a person has to judge that.
 */
export function expectCaveats(text: string, caveats: readonly string[]): void {
  const sentences = text.toLowerCase().split(/(?<=[.?]) /);
  const hasCaveat = (caveat: string): boolean =>
    sentences.some((sentence) => caveat.split(', ').every((term) => sentence.includes(term.toLowerCase())));
  expect(
    caveats.filter((caveat) => !hasCaveat(caveat)),
    `No sentence has these terms in: ${text}`,
  ).toEqual([]);
}
