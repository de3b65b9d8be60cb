import { formatCount } from '#base/plural.ts';
import { MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import type { CheckAnswer } from '#study/assessment/check-attempt.ts';

type JudgedAnswer = Pick<CheckAnswer, 'isRight' | 'confidence'>;

/** The sentence below the score. */
export function describeCheckResult(answers: readonly JudgedAnswer[], isPassed: boolean): string {
  const missed = answers.filter(({ isRight }) => !isRight);
  if (isPassed && missed.length === 0) return perfectWords(answers);
  if (isPassed) return 'Well done, you passed! Your reviews will bring back what you missed.';
  const lacking = MIN_CORRECT_TO_PASS - (answers.length - missed.length);
  if (lacking > 0) return `You needed ${lacking === 1 ? 'one' : lacking} more to pass.${sureWords(missed)}`;
  return `When you took this check, you also needed a correct answer for each objective. In a new attempt, any ${MIN_CORRECT_TO_PASS} correct answers will do.`;
}

export const formatRetryLabel = (missed: number): string => (missed === 1 ? 'Retry this one' : `Retry these ${missed}`);

/** What a pass means for somebody who has not read these sections. */
export function describeTestedOut(module: string, unread: readonly { readonly cards: number }[]): string {
  const cards = unread.reduce((sum, section) => sum + section.cards, 0);
  return `Module ${module} counts as done, so you can skip ${unread.length === 1 ? 'its last unread section' : `its ${unread.length} unread sections`}. Your reviews will offer ${formatCount(cards, 'more card')}, up to your new-card limit.`;
}

function sureWords(missed: readonly JudgedAnswer[]): string {
  const sure = missed.filter(({ confidence }) => confidence === 'sure').length;
  return sure > 0 ? ` You were sure of ${sure === 1 ? 'one wrong answer' : `${sure} wrong answers`}.` : '';
}

function perfectWords(answers: readonly JudgedAnswer[]): string {
  const doubted = answers.filter(({ confidence }) => confidence !== 'sure').length;
  if (doubted === 0) return 'Well done! You were sure of every answer, and you were right every time.';
  if (doubted === answers.length) return 'Well done! You got every answer right, so you know more than you think.';
  return `Well done! You got every answer right, even the ${doubted === 1 ? 'one' : doubted} you weren’t sure of.`;
}
