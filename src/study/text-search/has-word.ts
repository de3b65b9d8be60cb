import { hasWordBeginning } from './find-words.ts';
import { isJoined } from './query-terms.ts';
import { stemOf, stemsOf } from './tokenise.ts';

/**
 * Whether a text that is in no index has the word, with any ending or as the beginning of a longer one. Both must be
 * normalized already. Only a text that has the start of the stem is split into words, which is fast enough for 20,000.
 */
export function hasWord(text: string, word: string): boolean {
  if (isJoined(word)) return text.includes(word);
  if (hasWordBeginning(text, word)) return true;
  const stem = stemOf(word);
  return hasWordBeginning(text, stem.replace(/(..)[eiz]$/, '$1')) && stemsOf(text).includes(` ${stem} `);
}
