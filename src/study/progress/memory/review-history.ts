import type { CardRow } from '#study/progress/projections/rows.ts';
import { encodeFirstAnswer, REVIEW_HISTORY_DAYS } from '#study/scheduling/first-answers.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface ReviewedDay {
  readonly day: StudyDay;
  readonly recalled: number;
  readonly missed: number;
}

/**
 * Counts the recalled and missed cards on each recent day, oldest first and ending today. Retries don't count, because
 * the learner has only just seen the answer.
 */
export function buildReviewHistory(rows: readonly CardRow[], today: StudyDay): readonly ReviewedDay[] {
  const countsByEncodedAnswer = new Map<number, number>();
  for (const { firstAnswers } of rows) {
    for (const answer of firstAnswers) countsByEncodedAnswer.set(answer, (countsByEncodedAnswer.get(answer) ?? 0) + 1);
  }
  return Array.from({ length: REVIEW_HISTORY_DAYS }, (_, index) => {
    const day = today - REVIEW_HISTORY_DAYS + 1 + index;
    return {
      day,
      recalled: countsByEncodedAnswer.get(encodeFirstAnswer(day, true)) ?? 0,
      missed: countsByEncodedAnswer.get(encodeFirstAnswer(day, false)) ?? 0,
    };
  });
}
