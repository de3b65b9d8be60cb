import type SearchableMap from 'minisearch/SearchableMap';
import { stemWord } from './tokenise.ts';

/** How many times each word occurs in the course, without stemming. */
export type Vocabulary = SearchableMap<number>;

export const pickMostFrequentWords = (
  vocabulary: Vocabulary,
  words: Iterable<string>,
  limit: number,
): readonly string[] =>
  [...new Set(words)].sort((a, b) => (vocabulary.get(b) ?? 0) - (vocabulary.get(a) ?? 0)).slice(0, limit);

/** Returns the course's words that have the same stem as `word`, most frequent first. */
export function findWordsWithSameStem(vocabulary: Vocabulary, word: string): readonly string[] {
  const stem = stemWord(word);
  // A stem can end in different letters from its words ("retri" for "retry"), so the prefix leaves out its last two.
  const candidates = [...vocabulary.atPrefix(stem.slice(0, Math.max(1, stem.length - 2))).keys()];
  const sameStemWords = candidates.filter((candidate) => stemWord(candidate) === stem);
  return pickMostFrequentWords(vocabulary, sameStemWords, Infinity);
}
