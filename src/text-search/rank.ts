/** Finds the entries of the index that match a query, and puts the best matches first. */
import type { SearchEntry } from '#content/compiled.ts';
import { commonWords } from '#content/common-words.ts';
import { type Passages, stemsOf } from './passages.ts';
import { stemOf } from './spelling.ts';
import { entriesWith, IN_TITLE, spellingsOf, type WordIndex, wordsOf } from './word-index.ts';

/** Words that make a sentence of a query, but do not say what it is about. */
const fillers = new Set([
  ...commonWords,
  ...'a am an as at avoid be by ca cannot do explain get handle happen happens i if in is it me mean my need no of on or our prevent should so to up us use versus vs we why without wo work'.split(
    ' ',
  ),
]);

/** Whoever asks in a sentence wants an explanation, so sections count more then. */
const SECTION_FOR_SENTENCE = 1.4;
/** Results for a sentence are left out if they have less than this share of the best score. */
const WEAKEST_SHARE = 1 / 3;

/**
 * Entries with the exact phrase come first, after those whose title fits. If no entry has all words of the query, the
 * results are the entries that come closest.
 */
export function resultsFor(index: WordIndex, query: string, passages: Passages = new Map()): readonly SearchEntry[] {
  const typed = wordsOf(query);
  if (typed.length === 0) return [];
  const phrase = stemsOf(query);
  const exact = index.entries.filter(({ path }) => passages.get(path)?.some(({ stems }) => stems.includes(phrase)));
  const found = [...new Set([...ranked(index, query), ...exact])];
  if (found.length === 0) return ranked(index, query, true);
  if (typed.length === 1) return found;
  const topic = stemsOf(typed.filter((word) => !fillers.has(word)).join(' '));
  const fit = (entry: SearchEntry) => {
    const title = stemsOf(entry.title);
    if (title === topic || title.includes(phrase)) return 2;
    return Number(exact.includes(entry) || stemsOf(entry.about).includes(phrase));
  };
  return [2, 1, 0].flatMap((level) => found.filter((entry) => fit(entry) === level));
}

/** Beside other words, a single letter or digit is not looked up, because nearly every entry has a word with it. */
const withoutLetters = (words: readonly string[]) => words.filter((word) => word.length > 1 || words.length === 1);

/** The words of a query that say what it is about, with their corrections. */
export const meantWords = (index: WordIndex, query: string): readonly string[] =>
  withoutLetters(wordsOf(query))
    .filter((word) => !fillers.has(word))
    .flatMap((word) => spellingsOf(index, word));

/**
 * A list of words finds the entries that have all of them. A sentence also finds entries that have only some, because
 * its words are rarely those of the course. A word counts more if few entries have it, and if it stands in a title or
 * among the keywords. Entries of equal rank keep their order. `isLenient` treats any query as a sentence.
 */
export function ranked(index: WordIndex, query: string, isLenient = false): readonly SearchEntry[] {
  const typed = wordsOf(query);
  if (withoutLetters(typed).length === 0) return [];
  const meant = typed.filter((word) => !fillers.has(word));
  const isSentence = meant.length > 0 && (isLenient || meant.length < typed.length);
  const matches = withoutLetters(isSentence ? meant : typed).map((word) => entriesWith(index, word));
  const found = index.entries.flatMap((entry) => {
    const own = matches.filter((match) => match.has(entry));
    if (own.length < (isSentence ? 1 : matches.length)) return [];
    const sum = own.reduce(
      (total, match) => total + (match.get(entry) ?? 0) * Math.log(1 + index.entries.length / match.size),
      0,
    );
    const score = sum * Math.sqrt(own.length) * (isSentence && entry.kind === 'section' ? SECTION_FOR_SENTENCE : 1);
    const isAllInTitle = matches.every((match) => match.get(entry) === IN_TITLE);
    return [{ entry, score, title: titleFit(wordsOf(entry.title), typed, isAllInTitle ? matches.length : 0) }];
  });
  const weakest = isSentence ? WEAKEST_SHARE * Math.max(...found.map(({ score }) => score)) : 0;
  return found
    .filter(({ title, score }) => title > 0 || score >= weakest)
    .toSorted((one, other) => other.title - one.title || other.score - one.score)
    .map(({ entry }) => entry);
}

/**
 * A title that was typed exactly comes first, whatever the scores are. Next is one that has no other words than those
 * that were found in it, and then one that continues the query.
 */
function titleFit(title: readonly string[], typed: readonly string[], foundCount: number): number {
  const [whole, phrase] = [title.join(' '), typed.join(' ')];
  if (whole === phrase) return 3;
  if (title.length === foundCount) return 2;
  return whole.startsWith(phrase) ? 1 : 0;
}

/** Whether a text has one of the `meant` words, another form of it, or a word that begins with it. */
export function mentions(text: string, meant: readonly string[]): boolean {
  return wordsOf(text).some((word) => meant.some((typed) => word.startsWith(typed) || stemOf(word) === stemOf(typed)));
}

export interface Group {
  readonly kind: SearchEntry['kind'];
  readonly entries: readonly SearchEntry[];
}

/** Groups the entries by kind. The kind of the best match comes first. */
export function grouped(entries: readonly SearchEntry[]): readonly Group[] {
  const kinds = [...new Set(entries.map(({ kind }) => kind))];
  return kinds.map((kind) => ({ kind, entries: entries.filter((entry) => entry.kind === kind) }));
}
