/** Splits a text into words, and decides which of them count as the same although their endings differ. */
import { stemmer } from 'stemmer';
import { stopWords } from '#content/text/stop-words.ts';
import { normaliseForSearch } from './find-words.ts';

/**
 * The letters of scripts such as Chinese, Japanese, Hebrew and Arabic, which join words or their articles without a
 * space. A word in one of them may therefore begin anywhere.
 */
export const UNSPACED_SCRIPT_PATTERN = /[^\P{L}\0-\u058f\u1d00-\u2dff]+/gu;

/** Splits at punctuation, except inside a number such as 5.1 or a sum such as N+1, and drops endings such as "'s" and "n't". */
export const tokeniseWords = (text: string): readonly string[] =>
  normaliseForSearch(text)
    .replaceAll(UNSPACED_SCRIPT_PATTERN, ' $& ')
    .replaceAll(/n't\b|\b'\w+/g, '')
    .replaceAll(/\b(\w\w?) ?\+ ?(?=\w\b)/g, '$1+')
    .match(/\d+(\.\d+)+|\w\w?\+\w\b|[\p{L}\p{N}]+/gu) ?? [];

const knownStems = new Map<string, string>();

/** "Charge", "charged" and "charging" all become "charg", and British spelling counts like American. */
export function stemWord(word: string): string {
  const stem = knownStems.get(word) ?? stemmer(word.replace(/(...)is(e[ds]?|ing|ation|ab\w+)$/, '$1iz$2'));
  knownStems.set(word, stem);
  return stem;
}

/** Whether two words with one stem differ only in grammar or spelling, unlike "observability" and "observed". */
export const isInflectionOf = (word: string, other: string): boolean => uninflected(word) === uninflected(other);

const uninflected = (word: string): string =>
  word
    .replaceAll('z', 's')
    .replace(/(ed|ing|ly)?s?$/, '')
    .replace(/[eisy]+$/, '')
    .replace(/(.)\1$/, '$1');

/** Every key that is typed asks for the same titles and sentences again. */
const stemsByText = new Map<string, string>();
const MOST_KNOWN_TEXTS = 10_000;

/** The stems of a text with a space on both sides of each, so that `includes` finds whole words and phrases. */
export function stemText(text: string): string {
  const known = stemsByText.get(text);
  if (known !== undefined) return known;
  if (stemsByText.size >= MOST_KNOWN_TEXTS) stemsByText.clear();
  const stems = ` ${tokeniseWords(text).map(stemWord).join(' ')} `;
  stemsByText.set(text, stems);
  return stems;
}

/** Words that make a sentence of a query, but do not say what it is about. */
export const queryStopWords: ReadonlySet<string> = new Set([
  ...stopWords,
  ...'a actually am an as at avoid be by ca cannot do even explain get got handle happen happened happens i if in is it just me mean my need no of on or our prevent really should so still to up us use using versus vs we why without wo work'.split(
    ' ',
  ),
]);
