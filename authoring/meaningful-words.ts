import { stopWords } from '#content/text/stop-words.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { memoiseByText } from './memoise.ts';

/**
 * Returns the distinct words in the texts, in lower case and in order of appearance. Stop words and words of one or two
 * characters are left out.
 */
export const extractMeaningfulWords = (texts: readonly string[]): ReadonlySet<string> =>
  new Set(texts.flatMap(extractWords));

const extractWords = memoiseByText((text): readonly string[] => {
  // A word can contain dots, apostrophes and hyphens, as in "read-only" or "3.5", but can't start or end with one.
  const words =
    markupToPlainText(text)
      .toLowerCase()
      .match(/[\p{L}\p{N}]([\p{L}\p{N}.'’-]*[\p{L}\p{N}])?/gu) ?? [];
  return words.filter((word) => word.length > 2 && !stopWords.has(word));
});
