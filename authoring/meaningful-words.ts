import { commonWords } from '#content/text/stop-words.ts';
import { plainText } from '#content/text/markup.ts';
import { rememberedByText } from './memoise.ts';

/**
 * The meaningful words of some texts, in lower case, without duplicates, and in order. Very common words are left out.
 */
export const meaningfulWords = (texts: readonly string[]): ReadonlySet<string> => new Set(texts.flatMap(wordsIn));

const wordsIn = rememberedByText((text): readonly string[] => {
  const words =
    plainText(text)
      .toLowerCase()
      .match(/[\p{L}\p{N}]([\p{L}\p{N}.'’-]*[\p{L}\p{N}])?/gu) ?? [];
  return words.filter((word) => word.length > 2 && !commonWords.has(word));
});
