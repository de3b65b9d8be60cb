import { assignClozeNumbers, getClozeAnswers, isOneWithinOther, replaceClozeNumbers } from './cloze-numbers.ts';
import { parseClozes } from './clozes.ts';

/**
 * Renumbers the clozes of a question that the learner has edited. A cloze keeps its number if it hides the same words,
 * give or take a few, or if only hidden words were edited, as when fixing a typo. `earlierPrompts` is every version of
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
  const isEditedInPlace = maskClozes(prompt) === maskClozes(lastPrompt);
  const newNumbers = assignClozeNumbers(getClozeAnswers(prompt, splitIntoWords), {
    answers,
    usedNumbers: [...answers.keys()],
    isSameCloze: (oldAnswer, answer) => isEditedInPlace || isOneWithinOther(oldAnswer.split(' '), answer.split(' ')),
  });
  return replaceClozeNumbers(prompt, newNumbers);
}

/** Each symbol counts as a word, so that "C++" differs from "C#". */
const splitIntoWords = (answer: string): readonly string[] =>
  answer.toLowerCase().match(/[\p{L}\p{M}\p{N}]+|\S/gu) ?? [];

const maskClozes = (prompt: string): string =>
  parseClozes(prompt)
    .map((node) => (typeof node === 'string' ? node : `{{c${node.numbers.join(',')}}}`))
    .join('');
