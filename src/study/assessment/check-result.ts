import type { Confidence } from './response.ts';
import { ITEMS_PER_CHECK } from './check-size.ts';

/** How many of the ten items must be right to pass a check. */
export const MIN_CORRECT_TO_PASS = 8;

export interface CheckResult {
  readonly right: number;
  readonly of: number;
  readonly passed: boolean;
}

export function computeCheckResult(answers: readonly { readonly isRight: boolean }[]): CheckResult {
  const right = answers.filter(({ isRight }) => isRight).length;
  return { right, of: answers.length, passed: right >= MIN_CORRECT_TO_PASS };
}

/**
 * How an answer in a check affects its card, or `null` if it does not. A wrong answer counts as a lapse, and introduces
 * the card if it is new. A right answer counts as a review only if the card was due and the learner did not guess.
 * Otherwise we would lengthen the interval without evidence.
 */
export function getGradeForCheckAnswer(answer: {
  readonly isRight: boolean;
  readonly confidence: Confidence;
  readonly isIntroduced: boolean;
  readonly isDue: boolean;
}): 'again' | 'good' | null {
  if (!answer.isRight) return 'again';
  return answer.confidence !== 'guess' && answer.isIntroduced && answer.isDue ? 'good' : null;
}

export const canStillPass = ({ answers }: { readonly answers: readonly { readonly isRight: boolean }[] }): boolean =>
  answers.filter(({ isRight }) => !isRight).length <= ITEMS_PER_CHECK - MIN_CORRECT_TO_PASS;
