import { assignClozeNumbers, getClozeAnswers, isOneWithinOther, replaceClozeNumbers } from './cloze-numbers.ts';
import { parseClozes } from './clozes.ts';

/**
 * Renumbers the clozes of a question that the learner has edited. A cloze keeps its number if it hides the same words,
 * give or take a few, or if its words were corrected rather than the cloze moved. `earlierPrompts` is every version of
 * the question, ending with the one that they edited, so a cloze that comes back gets its old number.
 */
export function renumberEditedClozes(prompt: string, earlierPrompts: readonly string[]): string {
  const lastPrompt = earlierPrompts.at(-1) ?? '';
  const answers = new Map<number, string>();
  // Latest first, so that the current clozes are matched before the removed ones.
  for (const earlierPrompt of earlierPrompts.toReversed()) {
    for (const [number, answer] of getClozeAnswers(earlierPrompt, splitIntoWords)) {
      if (!answers.has(number)) answers.set(number, answer);
    }
  }
  const lastAnswers = [...getClozeAnswers(lastPrompt, splitIntoWords).values()];
  // Moving a cloze uncovers its old words, or covers words that were already there.
  const isCorrection = (oldAnswer: string, answer: string): boolean =>
    lastAnswers.includes(oldAnswer) && !isVisibleIn(prompt, oldAnswer) && !isVisibleIn(lastPrompt, answer);
  const newNumbers = assignClozeNumbers(getClozeAnswers(prompt, splitIntoWords), {
    answers,
    usedNumbers: [...answers.keys()],
    isSameCloze: (oldAnswer, answer) =>
      isCorrection(oldAnswer, answer) || isOneWithinOther(oldAnswer.split(' '), answer.split(' ')),
  });
  return replaceClozeNumbers(prompt, newNumbers);
}

/** Each symbol counts as a word, so that "C++" differs from "C#". */
const splitIntoWords = (answer: string): readonly string[] =>
  answer.toLowerCase().match(/[\p{L}\p{M}\p{N}]+|\S/gu) ?? [];

/** Whether the words are in the question, outside its clozes. */
function isVisibleIn(prompt: string, words: string): boolean {
  const visibleTexts = parseClozes(prompt).filter((node) => typeof node === 'string');
  return visibleTexts.some((text) => ` ${splitIntoWords(text).join(' ')} `.includes(` ${words} `));
}
