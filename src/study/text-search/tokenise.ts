/** Splits text into words, and stems them so that words with different endings match. */
import { stemmer } from 'stemmer';
import { stopWords } from '#content/text/stop-words.ts';
import { normaliseForSearch } from './find-words.ts';

/**
 * Matches runs of letters in scripts such as Chinese, Japanese, Hebrew and Arabic, which don't put spaces between
 * words, or between a word and its article. A word in these scripts can therefore start anywhere. The pattern takes
 * every letter outside two ranges, which cover Latin, Greek, Cyrillic and a few others.
 */
export const UNSPACED_SCRIPT_PATTERN = /[^\P{L}\0-\u058f\u1d00-\u2dff]+/gu;

/**
 * Splits at whitespace and punctuation, except inside a number such as 5.1 or a sum such as N+1. Endings such as "'s"
 * and "n't" are dropped.
 */
export const tokeniseWords = (text: string): readonly string[] =>
  normaliseForSearch(text)
    .replaceAll(UNSPACED_SCRIPT_PATTERN, ' $& ')
    .replaceAll(/n't\b|\b'\w+/g, '')
    // Close up a sum, so that "n + 1" becomes "n+1".
    .replaceAll(/\b(\w\w?) ?\+ ?(?=\w\b)/g, '$1+')
    .match(/\d+(\.\d+)+|\w\w?\+\w\b|[\p{L}\p{N}]+/gu) ?? [];

const wordStemCache = new Map<string, string>();

/**
 * "Charge", "charged" and "charging" all become "charg". British "-ise" spellings get the same stem as American "-ize".
 */
export function stemWord(word: string): string {
  // The stemmer would leave "quizz".
  if (word === 'quizzes') return 'quiz';
  const stem = wordStemCache.get(word) ?? stemmer(word.replace(/(...)is(e[ds]?|ing|ation|ab\w+)$/, '$1iz$2'));
  wordStemCache.set(word, stem);
  return stem;
}

/**
 * Whether two words with the same stem differ only in inflection or spelling. "Observability" and "observed" differ by
 * more.
 */
export const isInflectionOf = (word: string, otherWord: string): boolean =>
  stripInflection(word) === stripInflection(otherWord);

/** Reduces a word to a rough base form: "retries" and "retry" become "retr", and "stopped" becomes "stop". */
const stripInflection = (word: string): string =>
  word
    .replaceAll('z', 's')
    .replace(/(ed|ing|ly)?s?$/, '')
    .replace(/[eisy]+$/, '')
    .replace(/(.)\1$/, '$1');

/** Every keystroke stems the same titles and sentences again, so the results are cached. */
const textStemsCache = new Map<string, string>();
const MAX_CACHED_TEXTS = 10_000;

/**
 * Returns the text's stems with a space on both sides of each one, so that `includes` matches whole words and phrases.
 */
export function stemText(text: string): string {
  const cached = textStemsCache.get(text);
  if (cached !== undefined) return cached;
  if (textStemsCache.size >= MAX_CACHED_TEXTS) textStemsCache.clear();
  const stems = ` ${tokeniseWords(text).map(stemWord).join(' ')} `;
  textStemsCache.set(text, stems);
  return stems;
}

/**
 * Words that are common in questions but say nothing about the topic. "ca" and "wo" are what's left of "can't" and
 * "won't" after tokenising.
 */
export const queryStopWords: ReadonlySet<string> = new Set([
  ...stopWords,
  ...'a actually am an as at avoid be by ca cannot do even explain get got handle happen happened happens i if in is it just me mean my need no of on or our prevent really should so still to up us use using versus vs we why without wo work'.split(
    ' ',
  ),
]);
