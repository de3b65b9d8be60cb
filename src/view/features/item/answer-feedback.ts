/** What a question says about the answer that the learner has given. */
import type { MarkResult } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { WrongAnswerReasons } from './item-renderer.ts';
import type { SubmittedAnswer } from './open-item.ts';

export function formatAnswerVerdict({ isRight, score }: MarkResult): string {
  if (isRight) return 'Correct.';
  return score > 0 ? `Partly correct, ${Math.round(score * 100)}%. Only a fully correct answer counts.` : 'Not quite.';
}

/** Corrects a wrong answer for a listener, since the Tab key skips the options. `rightParts` are markup. */
export function describeCorrection(
  rightParts: readonly string[],
  { mistakes, corrections }: WrongAnswerReasons,
): string {
  const sentences = [
    ...mistakes.flatMap(({ text, why }) => [`Your answer: ${text}`, ...(why === undefined ? [] : [why])]),
    ...(rightParts.length > 0 ? [`The correct answer is: ${rightParts.map(bareWords).join('; ')}`] : []),
    ...corrections,
  ];
  return sentences.map((sentence) => `${bareWords(sentence)}. `).join('');
}

/** A fact is a part of the question, so it may end with that sentence's full stop or comma. */
export const stripFinalPunctuation = (text: string): string => text.replace(/[.,]$/, '');

const bareWords = (markup: string): string => stripFinalPunctuation(markupToPlainText(markup));

/** Tells a listener what stands between a question and its controls, because the Tab key skips it. */
export function describeQuestionContext(item: Item): string {
  const count = item.kind === 'multiple' ? `Choose ${item.options.filter(({ isRight }) => isRight).length}. ` : '';
  if (item.picture) return `${count}A diagram follows: ${stripFinalPunctuation(item.picture.meaning)}.`;
  return 'run' in item ? 'A diagram follows, with its steps as a list.' : count;
}

/**
 * The sentence after the verdict. `comesBack` says when the card of a missed item comes back, for example "tomorrow".
 */
export function describeAnswerAdvice(
  { isRight, confidence, countsAs }: Pick<SubmittedAnswer, 'isRight' | 'confidence' | 'countsAs'>,
  comesBack: string | null,
): string {
  if (countsAs) {
    return `This question was corrected after you answered it, so your score still counts it as ${countsAs}.`;
  }
  if (isRight) return confidence === 'guess' ? 'That was a guess, so read why it’s correct.' : '';
  if (confidence === 'sure') {
    return `You were sure, so this one is worth a closer look.${comesBack ? ` It comes back ${comesBack}.` : ''}`;
  }
  return comesBack ? `It comes back ${comesBack}.` : '';
}
