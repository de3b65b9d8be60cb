/**
 * Expands each word of a query into the forms it could match: other endings, completions of a prefix, typo corrections
 * and synonyms.
 */
import { findTypoCorrections } from './corrections.ts';
import type { CourseSearchIndex } from './course-index.ts';
import { pickMostFrequentWords, findWordsWithSameStem, type Vocabulary } from './vocabulary.ts';
import {
  queryStopWords,
  isInflectionOf,
  UNSPACED_SCRIPT_PATTERN,
  stemWord,
  stemText,
  tokeniseWords,
} from './tokenise.ts';

/** Maps each form of one query word to a weight of up to 1. A form is a stem, or several stems separated by spaces. */
export type QueryTerm = ReadonlyMap<string, number>;

/** The weights of a prefix's completions and of synonyms. The typed word and its typo corrections have weight 1. */
const COMPLETION_WEIGHT = 0.6;
const SYNONYM_WEIGHT = 0.7;
/** A form that ends with this marker matches every stem that starts with it. */
const PREFIX_MARKER = '…';
/** A short prefix matches hundreds of words, so only the most frequent ones are looked up. */
const MAX_COMPLETIONS = 12;
/** A longer suffix makes a different word, even if the stem is the same, as with "authorization" and "author". */
const MAX_SUFFIX_LENGTH = 4;

/** One word of the query, and how it was interpreted. */
export interface QueryWord {
  readonly word: string;
  readonly forms: QueryTerm;
  /**
   * True if the word doesn't occur anywhere, even with another ending, as a synonym or, for the query's last word, as a
   * prefix.
   */
  readonly isMissing: boolean;
  /**
   * The course's closest word: one with the same stem, a completion or a typo correction. If the word is missing, this
   * is what's searched for instead.
   */
  readonly replacement: string | undefined;
}

/** Checks whether a word occurs in the learner's own notes and cards, which aren't in the vocabulary. */
export type HasWord = (word: string) => boolean;

/**
 * Returns the query's distinct words, each with its forms. Stop words and single letters are dropped, unless that would
 * leave nothing.
 */
export function parseSearchQuery(index: CourseSearchIndex, query: string, hasOwnWord: HasWord): readonly QueryWord[] {
  const typedWords = tokeniseWords(query);
  const significantWords = typedWords.filter(
    (word) => !queryStopWords.has(word) && (word.length > 1 || isUnspacedScript(word)),
  );
  const stemmedQuery = stemText(query);
  const queryWords = [...new Set(significantWords.length > 0 ? significantWords : typedWords)].map((word) =>
    parseWord(index, word, word === typedWords.at(-1), hasOwnWord),
  );
  // Synonyms are attached to the first query word that belongs to the matching word or phrase.
  for (const group of index.synonyms) {
    const synonymForms = group.map(stemText);
    const matchedForm = synonymForms.find((form) => stemmedQuery.includes(form))?.trim();
    const matchedWords = queryWords.filter((queryWord) =>
      matchedForm?.split(' ').some((stem) => queryWord.forms.get(stem) === 1),
    );
    const term = matchedWords[0]?.forms;
    for (const form of synonymForms) if (term && !term.has(form.trim())) term.set(form.trim(), SYNONYM_WEIGHT);
    // A word that belongs to a synonym group isn't missing, because its synonyms are searched for too.
    for (const queryWord of matchedWords) {
      if (matchedForm?.split(' ').includes(stemWord(queryWord.word))) queryWord.isMissing = false;
    }
  }
  return queryWords;
}

/**
 * Works out one query word's forms. The last word may still be incomplete, so it's treated as a prefix too. Any other
 * word is only completed if the course doesn't contain it, and a word is only corrected if nothing else matches.
 */
function parseWord({ vocabulary, synonyms }: CourseSearchIndex, word: string, isLast: boolean, hasOwnWord: HasWord) {
  const sameStemWords = findWordsWithSameStem(vocabulary, word);
  // `isInCourse` is a loose match, on the stem or a synonym. `isFound` needs an inflection of the word itself, a
  // completion of the last word, or a match in the learner's own text.
  const isInCourse =
    sameStemWords.length > 0 ||
    synonyms.some((group) => group.some((synonym) => tokeniseWords(synonym).includes(word)));
  const completions = isLast || !isInCourse ? findCompletions(vocabulary, word) : [];
  const isFound =
    sameStemWords.some((candidate) => isInflectionOf(word, candidate)) ||
    (isLast && completions.length > 0) ||
    hasOwnWord(word);
  // The course's most frequent word with this stem is much shorter, and therefore a different word, so nothing should
  // match.
  if (!isFound && word.length - (sameStemWords[0] ?? word).length > MAX_SUFFIX_LENGTH) {
    return { word, forms: new Map<string, number>(), isMissing: true, replacement: undefined };
  }
  const corrections = isFound || isInCourse || completions.length > 0 ? [] : findTypoCorrections(vocabulary, word);
  // If two entries have the same form, the later one's weight wins.
  const forms = new Map<string, number>([
    ...completions.map((completion) => [stemWord(completion), COMPLETION_WEIGHT] as const),
    ...corrections.map((correction) => [stemWord(correction), 1] as const),
    // The learner's own notes and cards may contain a word with this prefix.
    ...(isInCourse ? [] : [[word + PREFIX_MARKER, COMPLETION_WEIGHT] as const]),
    [stemWord(word), 1],
  ]);
  return { word, forms, isMissing: !isFound, replacement: sameStemWords[0] ?? completions[0] ?? corrections[0] };
}

/**
 * Returns the most frequent words with this prefix. If there are none, a half-typed "-ing" is completed, so "drainin"
 * matches even if the course only has "drain".
 */
function findCompletions(vocabulary: Vocabulary, prefix: string): readonly string[] {
  const completions = pickMostFrequentWords(vocabulary, vocabulary.atPrefix(prefix).keys(), MAX_COMPLETIONS);
  return completions.length === 0 && /...in?$/.test(prefix)
    ? findWordsWithSameStem(vocabulary, prefix.replace(/in?$/, 'ing'))
    : completions;
}

/** Returns the weight of the term's best form that occurs in these stems, or 0 if none does. */
export const getTermWeight = (stems: string, term: QueryTerm): number =>
  getPatterns(term).find(({ text }) => stems.includes(text))?.weight ?? 0;

interface WeightedPattern {
  readonly text: string;
  readonly weight: number;
}

const patternCache = new WeakMap<QueryTerm, readonly WeightedPattern[]>();

/**
 * Returns the substring to search for in stemmed text for each form, highest weight first. They're cached, because a
 * single keystroke needs them thousands of times.
 */
function getPatterns(term: QueryTerm): readonly WeightedPattern[] {
  const cached = patternCache.get(term);
  if (cached) return cached;
  const patterns = [...term]
    .map(([form, weight]) => ({ text: toPattern(form), weight }))
    .sort((a, b) => b.weight - a.weight);
  patternCache.set(term, patterns);
  return patterns;
}

/** Stemmed text has a space on both sides of each stem, so the spaces in a pattern act as word boundaries. */
function toPattern(form: string): string {
  if (form.endsWith(PREFIX_MARKER)) return ` ${form.slice(0, -1)}`;
  return isUnspacedScript(form) ? form : ` ${form} `;
}

/** Whether the word starts with a letter from a script that doesn't put spaces between words. */
export const isUnspacedScript = (word: string): boolean => word.search(UNSPACED_SCRIPT_PATTERN) === 0;
