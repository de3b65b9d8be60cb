import { stopWords } from '#content/text/stop-words.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { memoiseByText } from './memoise.ts';

/**
 * The meaningful words of some texts, in lower case, without duplicates, and in order. Very common words are left out.
 */
export const extractMeaningfulWords = (texts: readonly string[]): ReadonlySet<string> =>
  new Set(texts.flatMap(wordsIn));

const wordsIn = memoiseByText((text): readonly string[] => {
  const words =
    markupToPlainText(text)
      .toLowerCase()
      .match(/[\p{L}\p{N}]([\p{L}\p{N}.'’-]*[\p{L}\p{N}])?/gu) ?? [];
  return words.filter((word) => word.length > 2 && !stopWords.has(word));
});
