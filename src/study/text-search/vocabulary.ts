import type SearchableMap from 'minisearch/SearchableMap';
import { stemWord } from './tokenise.ts';

/** How often each word of the course occurs as it is written. */
export type Vocabulary = SearchableMap<number>;

export const pickMostFrequentWords = (
  vocabulary: Vocabulary,
  words: Iterable<string>,
  most: number,
): readonly string[] =>
  [...new Set(words)].sort((one, other) => (vocabulary.get(other) ?? 0) - (vocabulary.get(one) ?? 0)).slice(0, most);

/** The words of the course that have the stem of this one, the most frequent first. */
export function findWordsWithSameStem(vocabulary: Vocabulary, word: string): readonly string[] {
  const stem = stemWord(word);
  // A stem may end in other letters than its words, as "retri" does.
  const alike = [...vocabulary.atPrefix(stem.slice(0, Math.max(1, stem.length - 2))).keys()];
  const relatives = alike.filter((other) => stemWord(other) === stem);
  return pickMostFrequentWords(vocabulary, relatives, Infinity);
}
