import { hasWordWithPrefix } from './find-words.ts';
import { isUnspacedScript } from './query-terms.ts';
import { stemWord, stemText } from './tokenise.ts';

/**
 * Whether unindexed text contains the word, either with any ending or as the prefix of a longer word. Both arguments
 * must already be normalised. The text is only tokenised if it contains the start of the stem, which makes this fast
 * enough for 20,000 texts.
 */
export function hasWord(text: string, word: string): boolean {
  if (isUnspacedScript(word)) return text.includes(word);
  if (hasWordWithPrefix(text, word)) return true;
  const stem = stemWord(word);
  // Stemming can change a word's last letter ("retry" becomes "retri"), so the quick check drops a final e, i or z.
  return hasWordWithPrefix(text, stem.replace(/(..)[eiz]$/, '$1')) && stemText(text).includes(` ${stem} `);
}
