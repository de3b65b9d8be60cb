/**
 * Distinguishes a typo from a real word that isn't in the course. There's no dictionary on the device, so it uses
 * heuristics: the kind of edit, the length of the word, and how often the course uses the possible correction.
 */
import { pickMostFrequentWords, type Vocabulary } from './vocabulary.ts';

/**
 * If the course uses a word this often, it's more likely to be what the learner meant than a similar word that the
 * course never uses.
 */
const MIN_COMMON_WORD_COUNT = 20;
/** If a long word is one edit away from a course word, or a very long word is two edits away, it's probably a typo. */
const LONG_WORD_LENGTH = 7;
const VERY_LONG_WORD_LENGTH = 11;

const SIMILAR_SOUNDING_LETTERS: readonly string[] = ['aeiouy', 'ckq', 'csz'];
/** Each letter's position on a QWERTY keyboard, where each row starts half a key further right. */
const KEY_POSITIONS: ReadonlyMap<string, { readonly row: number; readonly column: number }> = new Map(
  ['qwertyuiop', 'asdfghjkl', 'zxcvbnm'].flatMap((keys, row) =>
    keys.split('').map((key, index) => [key, { row, column: index + row / 2 }] as const),
  ),
);

/**
 * Returns up to two likely corrections, most frequent first. Words with digits or fewer than four letters are never
 * corrected. A word of eight or more letters can have two typos, if no correction needs only one. Swapping two adjacent
 * letters counts as one typo.
 */
export function findTypoCorrections(vocabulary: Vocabulary, word: string): readonly string[] {
  if (word.length < 4 || /\d/.test(word)) return [];
  // Every spelling of the word with two adjacent letters swapped.
  const transpositions = Array.from(
    word.slice(1),
    (letter, index) => word.slice(0, index) + letter + word[index] + word.slice(index + 2),
  );
  const findWithinDistance = (editDistance: number, spelling: string): readonly string[] =>
    [...vocabulary.fuzzyGet(spelling, editDistance)]
      .filter(([candidate, [count]]) => isLikelyMeant(spelling, candidate, editDistance, count))
      .map(([candidate]) => candidate);
  const oneTypoMatches = [
    ...findWithinDistance(1, word),
    ...transpositions.filter((variant) => vocabulary.has(variant)),
  ];
  if (oneTypoMatches.length > 0 || word.length < 8) return pickMostFrequentWords(vocabulary, oneTypoMatches, 2);
  const twoTypoMatches = [
    ...findWithinDistance(2, word),
    ...transpositions.flatMap((variant) => findWithinDistance(1, variant)),
  ];
  // Two edits make a different word if they change the first letter ("deadlock" isn't a typo for "Redlock"), or only
  // add letters around the candidate.
  const plausibleMatches = twoTypoMatches.filter((candidate) => candidate[0] === word[0] && !word.includes(candidate));
  return pickMostFrequentWords(vocabulary, plausibleMatches, 2);
}

/** Whether `typedWord` is more likely to be a typo for `candidate` than a different word. */
function isLikelyMeant(
  typedWord: string,
  candidate: string,
  editDistance: number,
  candidateFrequency: number,
): boolean {
  // A doubled or undoubled letter, as in "comit" for "commit".
  if (collapseRepeatedLetters(typedWord) === collapseRepeatedLetters(candidate)) return true;
  const isCommon = candidateFrequency >= MIN_COMMON_WORD_COUNT;
  // Extra letters before or after a complete word usually make a different word, as with "planet" and "plane".
  if (typedWord.includes(candidate) && !isCommon) return false;
  if (editDistance === 2) return isCommon || typedWord.length >= VERY_LONG_WORD_LENGTH;
  return isTypingSlip(typedWord, candidate) || (typedWord.length >= LONG_WORD_LENGTH && typedWord[0] === candidate[0]);
}

/**
 * Whether the single difference is a typical slip: a missing letter, a similar-sounding letter, or an adjacent key
 * pressed instead of or as well as the correct one.
 */
function isTypingSlip(typedWord: string, candidate: string): boolean {
  if (typedWord.length < candidate.length) return true;
  const mismatchIndex = typedWord.split('').findIndex((letter, index) => letter !== candidate[index]);
  const typedLetter = typedWord.charAt(mismatchIndex);
  // An extra letter is a slip if its key is next to that of the letter before or after it.
  if (typedWord.length > candidate.length) {
    return [mismatchIndex - 1, mismatchIndex + 1].some((adjacentIndex) =>
      areAdjacentKeys(typedLetter, typedWord.charAt(adjacentIndex)),
    );
  }
  const expectedLetter = candidate.charAt(mismatchIndex);
  return (
    areAdjacentKeys(typedLetter, expectedLetter) ||
    SIMILAR_SOUNDING_LETTERS.some((letters) => letters.includes(typedLetter) && letters.includes(expectedLetter))
  );
}

function areAdjacentKeys(a: string, b: string): boolean {
  const positionA = KEY_POSITIONS.get(a);
  const positionB = KEY_POSITIONS.get(b);
  if (positionA === undefined || positionB === undefined) return false;
  return Math.abs(positionA.row - positionB.row) <= 1 && Math.abs(positionA.column - positionB.column) <= 1;
}

const collapseRepeatedLetters = (word: string): string => word.replaceAll(/(.)\1+/g, '$1');
