import { formatCount } from '#base/plural.ts';
import { MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import type { AttemptAnswer } from '#study/assessment/attempt.ts';

type JudgedAnswer = Pick<AttemptAnswer, 'isRight' | 'confidence'>;

/** Returns the sentence below the score. */
export function describeCheckResult(answers: readonly JudgedAnswer[], isPassed: boolean): string {
  const missedAnswers = answers.filter(({ isRight }) => !isRight);
  if (isPassed && missedAnswers.length === 0) return describePerfectScore(answers);
  if (isPassed) return 'Well done, you passed! Your reviews will bring back what you missed.';
  const shortfall = MIN_CORRECT_TO_PASS - (answers.length - missedAnswers.length);
  if (shortfall > 0) {
    return `You needed ${shortfall === 1 ? 'one' : shortfall} more to pass.${describeOverconfidence(missedAnswers)}`;
  }
  // The score is high enough, so this attempt must have failed under an older rule.
  return `When you took this check, you also needed a correct answer for each objective. In a new attempt, any ${MIN_CORRECT_TO_PASS} correct answers will do.`;
}

export const formatRetryLabel = (missedCount: number): string =>
  missedCount === 1 ? 'Retry the missed question' : 'Retry the missed questions';

/** Describes what passing means for a learner who hasn't read these sections. */
export function describeTestedOut(module: string, unread: readonly { readonly cards: number }[]): string {
  const cardCount = unread.reduce((sum, section) => sum + section.cards, 0);
  return `Module ${module} counts as done, so you can skip ${unread.length === 1 ? 'its last unread section' : `its ${unread.length} unread sections`}. Your reviews will offer ${formatCount(cardCount, 'more card')}, after any that are due.`;
}

/** Returns a sentence with a leading space, or an empty string if the learner wasn't sure of any wrong answer. */
function describeOverconfidence(missedAnswers: readonly JudgedAnswer[]): string {
  const sureCount = missedAnswers.filter(({ confidence }) => confidence === 'sure').length;
  return sureCount > 0
    ? ` You were sure of ${sureCount === 1 ? 'one wrong answer' : `${sureCount} wrong answers`}.`
    : '';
}

function describePerfectScore(answers: readonly JudgedAnswer[]): string {
  const unsureCount = answers.filter(({ confidence }) => confidence !== 'sure').length;
  if (unsureCount === 0) return 'Well done! You were sure of every answer, and you were right every time.';
  if (unsureCount === answers.length) return 'Well done! You got every answer right, so you know more than you think.';
  return `Well done! You got every answer right, even the ${unsureCount === 1 ? 'one' : unsureCount} you weren’t sure of.`;
}
