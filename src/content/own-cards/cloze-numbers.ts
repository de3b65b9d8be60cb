/**
 * Schedules are stored per cloze number, so when a question changes, its clozes are renumbered to keep each schedule
 * with its answer. The editor and the importer both do this.
 */
import { type ClozeNode, fillClozes, parseClozes } from './clozes.ts';

/** Maps a cloze number to the words that it hides, separated by single spaces. */
type ClozeAnswers = ReadonlyMap<number, string>;

interface PreviousClozes {
  readonly answers: ClozeAnswers;
  /** Every number that the card has ever had, because any of them may have a schedule. */
  readonly usedNumbers: readonly number[];
  /** Whether a number that now hides other words is still the same cloze. */
  readonly isSameCloze: (oldAnswer: string, answer: string) => boolean;
}

const MAX_CLOZE_NUMBER = 999;

/** Maps the number of each of these clozes to the number that it should have on the stored card. */
export function assignClozeNumbers(answers: ClozeAnswers, previous: PreviousClozes): ReadonlyMap<number, number> {
  const unclaimedAnswers = new Map(previous.answers);
  const newNumbers = new Map<number, number>();
  // Runs one pass over the clozes that have no new number yet. `chooseNumber` returns `undefined` to skip a cloze.
  const assignWith = (chooseNumber: (number: number, answer: string) => number | undefined): void => {
    for (const [number, answer] of answers) {
      const newNumber = newNumbers.has(number) ? undefined : chooseNumber(number, answer);
      if (newNumber === undefined) continue;
      newNumbers.set(number, newNumber);
      unclaimedAnswers.delete(newNumber);
    }
  };
  // Each pass assigns some of the remaining clozes. First, those with the same number and the same answer as before.
  assignWith((number, answer) => (unclaimedAnswers.get(number) === answer ? number : undefined));
  // Then those whose answer had a different number last time.
  assignWith((_, answer) => [...unclaimedAnswers].find(([, oldAnswer]) => oldAnswer === answer)?.[0]);
  // Then those with the same number, whose answer has only changed slightly.
  assignWith((number, answer) => {
    const oldAnswer = unclaimedAnswers.get(number);
    return oldAnswer !== undefined && previous.isSameCloze(oldAnswer, answer) ? number : undefined;
  });
  // The rest are new. They keep their number if the card has never used it, and otherwise get the lowest unused one.
  const usedNumbers = new Set(previous.usedNumbers);
  assignWith((number) => (usedNumbers.has(number) ? undefined : number));
  for (const number of newNumbers.values()) usedNumbers.add(number);
  let nextUnusedNumber = 0;
  assignWith(() => {
    do nextUnusedNumber++;
    while (usedNumbers.has(nextUnusedNumber));
    return Math.min(nextUnusedNumber, MAX_CLOZE_NUMBER);
  });
  return newNumbers;
}

export function replaceClozeNumbers(prompt: string, newNumbers: ReadonlyMap<number, number>): string {
  const renumber = (number: string): number => newNumbers.get(Number(number)) ?? Number(number);
  return prompt.replaceAll(
    /\{\{c(\d{1,3}(?:,\d{1,3})*)::/g,
    (_, numberList: string) => `{{c${numberList.split(',').map(renumber).join(',')}::`,
  );
}

/** `splitIntoWords` decides which differences between two answers matter. */
export function getClozeAnswers(prompt: string, splitIntoWords: (answer: string) => readonly string[]): ClozeAnswers {
  const answers = new Map<number, string>();
  const visit = (node: ClozeNode): void => {
    if (typeof node === 'string') return;
    const answer = fillClozes(node.children);
    const words = splitIntoWords(answer).join(' ') || answer;
    for (const number of node.numbers.filter((clozeNumber) => clozeNumber > 0)) {
      answers.set(number, `${answers.get(number) ?? ''} ${words}`.trim());
    }
    node.children.forEach(visit);
  };
  parseClozes(prompt).forEach(visit);
  return answers;
}

/** Whether one answer has all of the other's words, in the same order. */
export const isOneWithinOther = (a: readonly string[], b: readonly string[]): boolean =>
  isSubsequence(a, b) || isSubsequence(b, a);

/** Whether `sequence` contains `words` in the same order, or both are the same apart from word breaks. */
function isSubsequence(words: readonly string[], sequence: readonly string[]): boolean {
  let matchedCount = 0;
  for (const word of sequence) if (word === words[matchedCount]) matchedCount++;
  return matchedCount === words.length || words.join('') === sequence.join('');
}
