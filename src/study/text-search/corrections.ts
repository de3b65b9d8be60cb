/**
 * Tells a typo from a word that the course does not have. There is no dictionary on the device, so it goes by the kind
 * of difference, by the length of the word, and by how often the course uses the other one.
 */
import { pickMostFrequentWords, type Vocabulary } from './vocabulary.ts';

/** A word that the course uses this often is more likely meant than a similar one that it never uses. */
const OFTEN = 20;
/** From these lengths on, it is rarely chance if two words differ in only one letter, or in two. */
const LONG_FOR_ONE_TYPO = 7;
const LONG_FOR_TWO_TYPOS = 11;

const SOUNDS: readonly string[] = ['aeiouy', 'ckq', 'csz'];
/** Each row of a keyboard starts half a key further right. */
const KEYS: ReadonlyMap<string, { readonly row: number; readonly column: number }> = new Map(
  ['qwertyuiop', 'asdfghjkl', 'zxcvbnm'].flatMap((keys, row) =>
    keys.split('').map((key, index) => [key, { row, column: index + row / 2 }] as const),
  ),
);

/** Long words may have two typos, and short ones and numbers none. Two neighbours that have changed places count as one. */
export function findTypoCorrections(vocabulary: Vocabulary, word: string): readonly string[] {
  if (word.length < 4 || /\d/.test(word)) return [];
  const swapped = Array.from(word.slice(1), (letter, at) => word.slice(0, at) + letter + word[at] + word.slice(at + 2));
  const within = (typos: number, spelling: string): readonly string[] =>
    [...vocabulary.fuzzyGet(spelling, typos)]
      .filter(([other, [count]]) => isLikelyMeant(spelling, other, typos, count))
      .map(([other]) => other);
  const near = [...within(1, word), ...swapped.filter((one) => vocabulary.has(one))];
  if (near.length > 0 || word.length < 8) return pickMostFrequentWords(vocabulary, near, 2);
  const far = [...within(2, word), ...swapped.flatMap((one) => within(1, one))];
  // Two changes that reach the first letter or only add an ending make another word, as "deadlock" is not "Redlock".
  const alike = far.filter((other) => other[0] === word[0] && !word.includes(other));
  return pickMostFrequentWords(vocabulary, alike, 2);
}

function isLikelyMeant(typed: string, other: string, typos: number, count: number): boolean {
  if (withoutDoubles(typed) === withoutDoubles(other)) return true;
  const isCommon = count >= OFTEN;
  // Letters before or after a whole word usually make another word, as in "planet" and "plane".
  if (typed.includes(other) && !isCommon) return false;
  if (typos === 2) return isCommon || typed.length >= LONG_FOR_TWO_TYPOS;
  return isSlip(typed, other) || (typed.length >= LONG_FOR_ONE_TYPO && typed[0] === other[0]);
}

/** Whether the one difference is a missing letter, a letter for a similar one, or a key that was hit beside the right one. */
function isSlip(typed: string, other: string): boolean {
  if (typed.length < other.length) return true;
  const at = typed.split('').findIndex((letter, index) => letter !== other[index]);
  const wrong = typed.charAt(at);
  if (typed.length > other.length) return [at - 1, at + 1].some((beside) => areNeighbours(wrong, typed.charAt(beside)));
  const right = other.charAt(at);
  return areNeighbours(wrong, right) || SOUNDS.some((letters) => letters.includes(wrong) && letters.includes(right));
}

function areNeighbours(one: string, other: string): boolean {
  const first = KEYS.get(one);
  const second = KEYS.get(other);
  if (first === undefined || second === undefined) return false;
  return Math.abs(first.row - second.row) <= 1 && Math.abs(first.column - second.column) <= 1;
}

const withoutDoubles = (word: string): string => word.replaceAll(/(.)\1+/g, '$1');
