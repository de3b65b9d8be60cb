/** The feedback on a learner's answer, including the text that's only for screen readers. */
import type { MarkResult } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { WrongAnswerReasons } from './item-renderer.ts';
import type { SubmittedAnswer } from './open-item.ts';

export function formatAnswerVerdict({ isRight, score }: MarkResult): string {
  if (isRight) return 'Correct.';
  return score > 0 ? `Partly correct, ${Math.round(score * 100)}%. Only a fully correct answer counts.` : 'Not quite.';
}

/**
 * Explains a wrong answer to screen reader users, since the Tab key skips the options. `correctParts` are the parts of
 * the correct answer, as markup.
 */
export function describeCorrection(
  correctParts: readonly string[],
  { mistakes, corrections }: WrongAnswerReasons,
): string {
  const sentences = [
    ...mistakes.flatMap(({ text, why }) => [`Your answer: ${text}`, ...(why === undefined ? [] : [why])]),
    ...(correctParts.length > 0 ? [`The correct answer is: ${correctParts.map(toBareText).join('; ')}`] : []),
    ...corrections,
  ];
  return sentences.map((sentence) => `${toBareText(sentence)}. `).join('');
}

/** Removes a final full stop or comma, as an excerpt from a sentence may have. */
export const stripFinalPunctuation = (text: string): string => text.replace(/[.,]$/, '');

const toBareText = (markup: string): string => stripFinalPunctuation(markupToPlainText(markup));

/** Tells screen reader users what comes between a question and its controls, because the Tab key skips it. */
export function describeQuestionContext(item: Item): string {
  const countHint = item.kind === 'multiple' ? `Choose ${item.options.filter(({ isRight }) => isRight).length}. ` : '';
  if (item.picture) return `${countHint}A diagram follows: ${stripFinalPunctuation(item.picture.meaning)}.`;
  return 'run' in item ? 'A diagram follows, with its steps as a list.' : countHint;
}

/**
 * Returns the advice that follows "Correct." or "Not quite.", or an empty string if there's none. `returnTimeText` says
 * when a missed item's card is next due, for example "tomorrow".
 */
export function describeAnswerAdvice(
  { isRight, confidence, countsAs }: Pick<SubmittedAnswer, 'isRight' | 'confidence' | 'countsAs'>,
  returnTimeText: string | null,
): string {
  if (countsAs) {
    return `This question was corrected after you answered it, so your score still counts it as ${countsAs}.`;
  }
  if (isRight) return confidence === 'guess' ? 'That was a guess, so read why it’s correct.' : '';
  if (confidence === 'sure') {
    return `You were sure, so this one is worth a closer look.${returnTimeText ? ` It comes back ${returnTimeText}.` : ''}`;
  }
  return returnTimeText ? `It comes back ${returnTimeText}.` : '';
}
