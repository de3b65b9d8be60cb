/**
 * Judges whether one card is a rewording of another. A wrong pair takes a card away, while a missed pair only leaves a
 * duplicate, so in doubt two cards are different.
 */
import { findImageIds } from '#content/own-cards/card-images.ts';
import { normaliseAnswer, normaliseQuestion, stripLeadingNumber, type ComparableText } from './normalise-text.ts';

/** The words and signs of a card, as they were written. The words in its gaps count for both sides. */
export interface CardTokens {
  readonly question: readonly string[];
  readonly answer: readonly string[];
}

export const tokeniseCard = (text: ComparableText): CardTokens => ({
  question: tokeniseSide(stripLeadingNumber(normaliseQuestion(text))),
  answer: tokeniseSide(normaliseAnswer(text)),
});

/** The punctuation of a sentence, quotes, and the marks of code and pictures. */
const UNSPOKEN = /!\[[^[\]]*\]\(image:\w+\)|[.,;:!?](?=\s|$)|[。、，？！¿¡"'`‘’“”„«»]/gu;

const WORD = new RegExp(
  [
    /(?: --?)?(?:[^\P{L}\u3040-\u9fff]|[\p{N}\p{M}])+/u, // A word, or an option such as "-a".
    /[\u3040-\u9fff()[\]{}$\\]/u, // Chinese and Japanese go letter by letter, and so do brackets.
    /[^\s\p{L}\p{N}\p{M}()[\]{}$\\]+/u, // Other signs stay together, as in "===".
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

/** A side that is only a picture is known by the picture. */
export const tokeniseSide = (side: string): readonly string[] => [
  ...(` ${side}`.replaceAll(UNSPOKEN, ' ').match(WORD) ?? []).map((word) => word.trimStart()),
  ...findImageIds(side),
];

const isWord = (word: string): boolean => /[\p{L}\p{N}]/u.test(word);

/** An answer of fewer words, such as "Yes" or "Port 443", is the answer to many questions. */
const TELLING_ANSWER_WORDS = 4;
const LONG_ANSWER_WORDS = 12;

/** From 0 for different cards to 2 for the same words. */
export function computeSimilarity(old: CardTokens, next: CardTokens): number {
  const question = compare(old.question, next.question);
  const answer = compare(old.answer, next.answer);
  const score = question.overlap + answer.overlap;
  if (old.question.join(' ') === next.question.join(' ')) return score;
  const isAboutAnotherThing = question.gone.length > 0 && question.added.length > 0;
  const hasOtherNumber = answer.gone.some(hasDigit) && answer.added.some(hasDigit);
  if (hasOtherNumber) return 0;
  if (!isAboutAnotherThing && question.overlap >= 0.6 && answer.overlap >= 0.6) return score;
  // From here on, only the answer can show that the question means the same.
  const hasOtherSubject = question.gone.some((word) => answer.gone.includes(word) || hasDigit(word));
  if (hasOtherSubject) return 0;
  const length = Math.min(old.answer.filter(isWord).length, next.answer.filter(isWord).length);
  if (answer.overlap === 1 && length >= TELLING_ANSWER_WORDS && question.overlap >= 0.25) return score;
  return answer.overlap >= 0.8 && length >= LONG_ANSWER_WORDS && question.overlap >= 0.4 ? score : 0;
}

/** The "t" is what is left of "doesn't". */
const NEGATION = /^(?:not|no|never|cannot|without|t|nicht|nie|kein\w*|ohne)$/i;
const NEGATING_PREFIX = /^(?:un|non|in|im|dis|a)/i;

/**
 * Whether two questions differ in a way that often changes their meaning although they look alike: by a negation or a
 * number, or only in their signs, their order or the case of a short word.
 */
export function mayDifferInMeaning({ question: old }: CardTokens, { question: next }: CardTokens): boolean {
  const { gone, added } = compare(old, next);
  const changed = [...gone, ...added];
  if (changed.some((word) => NEGATION.test(word) || hasDigit(word))) return true;
  const roots = new Set(changed.map((word) => word.toLowerCase()));
  const isOpposite = (word: string): boolean =>
    NEGATING_PREFIX.test(word) && roots.has(word.replace(NEGATING_PREFIX, '').toLowerCase());
  if (changed.some(isOpposite)) return true;
  const spelled = (words: readonly string[]): string => words.filter(isWord).join(' ').toLowerCase();
  if (changed.length > 0) return spelled(gone) === spelled(added);
  const shared = (words: readonly string[], others: readonly string[]): string => {
    const inBoth = new Set(others);
    return words.filter((word) => inBoth.has(word) && isTelling(word)).join(' ');
  };
  return shared(old, next) !== shared(next, old);
}

interface Comparison {
  /** The share of the different words that both have, from 0 to 1. A mended typo counts as the same word. */
  readonly overlap: number;
  /** The words that only one of them has, without typos and without small words such as "the". */
  readonly gone: readonly string[];
  readonly added: readonly string[];
}

const smallWords: ReadonlySet<string> = new Set(
  'a an the is are was were be do does did s of it its this that what which you we'.split(' '),
);

const isTelling = (word: string): boolean => !smallWords.has(word.toLowerCase());

/** Looking for typos compares each changed word with each, so a side that has changed more is taken as it is. */
const MOST_CHANGED_WORDS = 20;

function compare(oldWords: readonly string[], nextWords: readonly string[]): Comparison {
  const old = new Set(oldWords);
  const next = new Set(nextWords);
  const onlyOld = [...old].filter((word) => !next.has(word));
  const onlyNext = [...next].filter((word) => !old.has(word));
  const seeksTypos = onlyOld.length + onlyNext.length <= MOST_CHANGED_WORDS;
  const withoutTypos = (words: readonly string[], others: readonly string[]): readonly string[] =>
    seeksTypos ? words.filter((word) => !others.some((other) => isTypo(word, other))) : words;
  const gone = withoutTypos(onlyOld, onlyNext);
  const added = withoutTypos(onlyNext, onlyOld);
  const all = old.size + next.size;
  return {
    overlap: all === 0 ? 1 : 1 - (gone.length + added.length) / all,
    gone: gone.filter(isTelling),
    added: added.filter(isTelling),
  };
}

const hasDigit = (word: string): boolean => /\p{N}/u.test(word);

/** Whether two words differ in one letter or in two neighbours. A new first letter makes another word, as in "async". */
function isTypo(one: string, other: string): boolean {
  const longer = Math.max(one.length, other.length);
  if (longer < 4 || hasDigit(one + other) || !isWord(one)) return false;
  // A word begins with a capital once it begins the sentence.
  if (one[0] !== other[0]) return one.toLowerCase() === other.toLowerCase() && one.slice(1) === other.slice(1);
  const shorter = Math.min(one.length, other.length);
  let start = 0;
  let end = 0;
  while (start < shorter && one[start] === other[start]) start++;
  while (start + end < shorter && one.at(-1 - end) === other.at(-1 - end)) end++;
  const changed = longer - start - end;
  const isSwap = changed === 2 && longer === shorter && one[start] === other[start + 1];
  // Among short words, such as "PUT" and "PUB" or "POST" and "PORT", a replaced letter gives another name.
  const isReplaced = changed === 1 && longer === shorter;
  return isReplaced ? longer > 5 : changed === 1 || isSwap;
}
