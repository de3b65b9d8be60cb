/** Works out what each word of a query may stand for: other endings, the rest of a begun word, a correction, or a synonym. */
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

/** One idea of the query. Its forms are stems, or several stems with spaces between them, each with a weight up to 1. */
export type QueryTerm = ReadonlyMap<string, number>;

const BEGUN = 0.6;
const SYNONYM = 0.7;
/** Ends a form that stands for every stem which begins with it. */
const UNFINISHED = '…';
/** A short beginning fits hundreds of words, of which only the most frequent are looked up. */
const MOST_COMPLETIONS = 12;
/** A longer ending makes another word, although "authorization" has the stem of "author". */
const LONGEST_ENDING = 4;

/** How a word of the query was understood. */
export interface QueryWord {
  readonly word: string;
  readonly forms: QueryTerm;
  /** Whether the word occurs nowhere, not even with another ending, as a synonym or as the beginning of the last word. */
  readonly isMissing: boolean;
  /** What is looked for in place of a missing word, if anything. */
  readonly replacement: string | undefined;
}

/** Says whether the learner's own texts, which are not in the vocabulary, have a word. */
export type HasWord = (word: string) => boolean;

export function parseSearchQuery(index: CourseSearchIndex, query: string, hasOwnWord: HasWord): readonly QueryWord[] {
  const typed = tokeniseWords(query);
  const telling = typed.filter((word) => !queryStopWords.has(word) && (word.length > 1 || isUnspacedScript(word)));
  const phrase = stemText(query);
  const words = [...new Set(telling.length > 0 ? telling : typed)].map((word) =>
    readWord(index, word, word === typed.at(-1), hasOwnWord),
  );
  for (const group of index.synonyms) {
    const forms = group.map(stemText);
    const used = forms.find((form) => phrase.includes(form))?.trim();
    const meant = words.filter((one) => used?.split(' ').some((stem) => one.forms.get(stem) === 1));
    const term = meant[0]?.forms;
    for (const form of forms) if (term && !term.has(form.trim())) term.set(form.trim(), SYNONYM);
    for (const one of meant) if (used?.split(' ').includes(stemWord(one.word))) one.isMissing = false;
  }
  return words;
}

/** Only the last word may still be unfinished. Any word that occurs nowhere is completed or corrected. */
function readWord({ vocabulary, synonyms }: CourseSearchIndex, word: string, isLast: boolean, hasOwnWord: HasWord) {
  const relatives = findWordsWithSameStem(vocabulary, word);
  const isKnown =
    relatives.length > 0 || synonyms.some((group) => group.some((synonym) => tokeniseWords(synonym).includes(word)));
  const begun = isLast || !isKnown ? completionsOf(vocabulary, word) : [];
  const isFound =
    relatives.some((other) => isInflectionOf(word, other)) || (isLast && begun.length > 0) || hasOwnWord(word);
  if (!isFound && word.length - (relatives[0] ?? word).length > LONGEST_ENDING) {
    return { word, forms: new Map<string, number>(), isMissing: true, replacement: undefined };
  }
  const corrected = isFound || isKnown || begun.length > 0 ? [] : findTypoCorrections(vocabulary, word);
  const forms = new Map<string, number>([
    ...begun.map((other) => [stemWord(other), BEGUN] as const),
    ...corrected.map((other) => [stemWord(other), 1] as const),
    // The learner's own texts may have a word that begins like this.
    ...(isKnown ? [] : [[word + UNFINISHED, BEGUN] as const]),
    [stemWord(word), 1],
  ]);
  return { word, forms, isMissing: !isFound, replacement: relatives[0] ?? begun[0] ?? corrected[0] };
}

/** "Drainin" is on its way to "draining", even if the course only has "drain". */
function completionsOf(vocabulary: Vocabulary, word: string): readonly string[] {
  const longer = pickMostFrequentWords(vocabulary, vocabulary.atPrefix(word).keys(), MOST_COMPLETIONS);
  return longer.length === 0 && /...in?$/.test(word)
    ? findWordsWithSameStem(vocabulary, word.replace(/in?$/, 'ing'))
    : longer;
}

/** The weight of the best form of a term that occurs in these stems, or 0. */
export const getTermWeight = (stems: string, term: QueryTerm): number =>
  patternsOf(term).find(({ text }) => stems.includes(text))?.weight ?? 0;

interface Pattern {
  readonly text: string;
  readonly weight: number;
}

const knownPatterns = new WeakMap<QueryTerm, readonly Pattern[]>();

/** What each form looks like among stems, with the best first. One key asks for them thousands of times. */
function patternsOf(term: QueryTerm): readonly Pattern[] {
  const known = knownPatterns.get(term);
  if (known) return known;
  const patterns = [...term]
    .map(([form, weight]) => ({ text: patternOf(form), weight }))
    .sort((one, other) => other.weight - one.weight);
  knownPatterns.set(term, patterns);
  return patterns;
}

function patternOf(form: string): string {
  if (form.endsWith(UNFINISHED)) return ` ${form.slice(0, -1)}`;
  return isUnspacedScript(form) ? form : ` ${form} `;
}

export const isUnspacedScript = (word: string): boolean => word.search(UNSPACED_SCRIPT_PATTERN) === 0;
