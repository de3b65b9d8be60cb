import { hasWordWithPrefix } from './find-words.ts';
import { isUnspacedScript } from './query-terms.ts';
import { stemWord, stemText } from './tokenise.ts';

/**
 * Whether a text that is in no index has the word, with any ending or as the beginning of a longer one. Both must be
 * normalized already. Only a text that has the start of the stem is split into words, which is fast enough for 20,000.
 */
export function hasWord(text: string, word: string): boolean {
  if (isUnspacedScript(word)) return text.includes(word);
  if (hasWordWithPrefix(text, word)) return true;
  const stem = stemWord(word);
  return hasWordWithPrefix(text, stem.replace(/(..)[eiz]$/, '$1')) && stemText(text).includes(` ${stem} `);
}
