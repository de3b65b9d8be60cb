/**
 * Schedules are stored per cloze number, so when a card changes we renumber its clozes to keep each schedule with its
 * answer.
 */
import type { IncomingCard } from '#optional/card-files/rules/file-card.ts';
import { type ClozeNode, findClozeNumbers, fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { normaliseAnswer } from './normalise-text.ts';
import { tokeniseSide } from './rewording.ts';

export interface ClozeHistory {
  /** The question as the file had it at the last import, with the stored card's cloze numbers. */
  readonly lastPrompt: string;
  /** Every question that the card has ever had. Any cloze number in them may have a schedule. */
  readonly allPrompts: readonly string[];
  /** True if the card was only matched by similarity, rather than by its ID or exact question. */
  readonly isPaired: boolean;
}

const MAX_CLOZE_NUMBER = 999;

/** Returns the file's card with its clozes, and their schedules, renumbered to match the stored card. */
export function renumberClozes(card: IncomingCard, history: ClozeHistory): IncomingCard {
  const { prompt } = card.text;
  if (prompt === history.lastPrompt || !prompt.includes('{{c')) return card;
  const newNumbers = assignClozeNumbers(getClozeAnswers(prompt), history);
  const renumber = (number: number): number => newNumbers.get(number) ?? number;
  const renumberMarker = (_: string, numberList: string): string =>
    `{{c${numberList.split(',').map(Number).map(renumber).join(',')}::`;
  return {
    ...card,
    text: { ...card.text, prompt: prompt.replaceAll(/\{\{c(\d{1,3}(?:,\d{1,3})*)::/g, renumberMarker) },
    schedules: (card.schedules ?? []).map((schedule) =>
      typeof schedule.part === 'number' ? { ...schedule, part: renumber(schedule.part) } : schedule,
    ),
  };
}

type AnswersByNumber = ReadonlyMap<number, string>;

/** Maps each cloze number in the file to the number that it should have on the stored card. */
function assignClozeNumbers(
  answers: AnswersByNumber,
  { lastPrompt, allPrompts, isPaired }: ClozeHistory,
): ReadonlyMap<number, number> {
  const unclaimedAnswers = new Map(getClozeAnswers(lastPrompt));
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
  // Then those with the same number, whose answer may just have been parsed differently.
  if (!isPaired) {
    assignWith((number, answer) => (isSameAnswerReparsed(unclaimedAnswers.get(number), answer) ? number : undefined));
  }
  // The rest are new. They keep their number if the card has never used it, and otherwise get the lowest unused one.
  const usedNumbers = new Set(allPrompts.flatMap(findClozeNumbers));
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

/**
 * Whether two cloze answers may be the same text, parsed differently. A package may have more in a cloze than its
 * text export does, such as an image.
 */
function isSameAnswerReparsed(oldAnswer: string | undefined, answer: string): boolean {
  if (oldAnswer === undefined) return false;
  // File formats differ in the delimiters that they put around a formula.
  const [oldWords = [], newWords = []] = [oldAnswer, answer].map((text) =>
    text.split(' ').filter((word) => !/^[()[\]$\\]$/.test(word)),
  );
  return isSubsequence(oldWords, newWords) || isSubsequence(newWords, oldWords);
}

/** Whether `sequence` contains `words` in the same order, or both are the same apart from word breaks. */
function isSubsequence(words: readonly string[], sequence: readonly string[]): boolean {
  let matchedCount = 0;
  for (const word of sequence) if (word === words[matchedCount]) matchedCount++;
  return matchedCount === words.length || words.join('') === sequence.join('');
}

/** Returns the normalised text that each cloze number hides. */
function getClozeAnswers(prompt: string): AnswersByNumber {
  const answers = new Map<number, string>();
  const visit = (node: ClozeNode): void => {
    if (typeof node === 'string') return;
    const answer = fillClozes(node.children);
    const words = tokeniseSide(normaliseAnswer({ markup: 'markdown', prompt: '', answer })).join(' ') || answer;
    for (const number of node.numbers.filter((clozeNumber) => clozeNumber > 0)) {
      answers.set(number, `${answers.get(number) ?? ''} ${words}`.trim());
    }
    node.children.forEach(visit);
  };
  parseClozes(prompt).forEach(visit);
  return answers;
}
