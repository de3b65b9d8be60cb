/** Knows in which entries each word occurs, and how much it says about them. */
import type { SearchEntry } from '#content/compiled.ts';
import { normalized } from './find-words.ts';
import { correctionsOf, stemOf } from './spelling.ts';

type Weights = Map<SearchEntry, number>;

export interface WordIndex {
  readonly entries: readonly SearchEntry[];
  readonly words: ReadonlyMap<string, { readonly stem: string; readonly weights: Weights }>;
}

export const IN_TITLE = 4;
const IN_KEYWORDS = 3.5;
const IN_ABOUT = 0.8;
/** The words of a text are sorted by frequency. The first one weighs 2.5, and the last ones a little more than 1. */
const inText = (place: number): number => 1 + 1.5 / (1 + place / 15);
/** The share that a word gets if only its beginning was typed. */
const BEGUN = 0.6;

/** Splits at punctuation, except inside a number such as 5.1 or a sum such as N+1, and drops endings such as "'s" and "n't". */
export const wordsOf = (text: string): readonly string[] =>
  normalized(text)
    .replaceAll(/n't\b|\b'\w+/g, '')
    .replaceAll(/\b(\w\w?) ?\+ ?(?=\w\b)/g, '$1+')
    .match(/\d+(\.\d+)+|\w\w?\+\w\b|[\p{L}\p{N}]+/gu) ?? [];

export function indexWords(entries: readonly SearchEntry[]): WordIndex {
  const words = new Map<string, { stem: string; weights: Weights }>();
  for (const entry of entries) {
    const add = (word: string, weight: number) => {
      const known = words.get(word) ?? { stem: stemOf(word), weights: new Map() };
      words.set(word, known);
      raise(known.weights, entry, weight);
    };
    for (const word of wordsOf(entry.title)) add(word, IN_TITLE);
    for (const word of wordsOf(entry.keywords ?? '')) add(word, IN_KEYWORDS);
    for (const word of wordsOf(entry.about)) add(word, IN_ABOUT);
    wordsOf(entry.words).forEach((word, place) => add(word, inText(place)));
  }
  return { entries, words };
}

/** The entries with this word, another form of it, or a word that begins with it. If there are none, it is corrected. */
export function entriesWith(index: WordIndex, typed: string): Weights {
  return lookUp(index, spellingsOf(index, typed));
}

/** The word as it was typed if the index knows it, and otherwise also its corrections. */
export const spellingsOf = (index: WordIndex, typed: string): readonly string[] =>
  lookUp(index, [typed]).size > 0 ? [typed] : [typed, ...correctionsOf(typed, [...index.words.keys()])];

function lookUp({ words }: WordIndex, spellings: readonly string[]): Weights {
  const stems = spellings.map(stemOf);
  const found: Weights = new Map();
  for (const [word, { stem, weights }] of words) {
    const isSame = stems.includes(stem);
    if (!isSame && !spellings.some((spelling) => word.startsWith(spelling))) continue;
    for (const [entry, weight] of weights) raise(found, entry, isSame ? weight : weight * BEGUN);
  }
  return found;
}

const raise = (weights: Weights, entry: SearchEntry, weight: number) =>
  weights.set(entry, Math.max(weight, weights.get(entry) ?? 0));
