import type { CardRow } from '#study/progress/projections/rows.ts';
import { encodeFirstAnswer, REVIEW_HISTORY_DAYS } from '#study/scheduling/first-answers.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface ReviewedDay {
  readonly day: StudyDay;
  readonly recalled: number;
  readonly missed: number;
}

/** Oldest first, up to today. A retry doesn't count, because it comes just after reading the answer. */
export function buildReviewHistory(rows: readonly CardRow[], today: StudyDay): readonly ReviewedDay[] {
  const counts = new Map<number, number>();
  for (const { firstAnswers } of rows) {
    for (const answer of firstAnswers) counts.set(answer, (counts.get(answer) ?? 0) + 1);
  }
  return Array.from({ length: REVIEW_HISTORY_DAYS }, (_, index) => {
    const day = today - REVIEW_HISTORY_DAYS + 1 + index;
    return {
      day,
      recalled: counts.get(encodeFirstAnswer(day, true)) ?? 0,
      missed: counts.get(encodeFirstAnswer(day, false)) ?? 0,
    };
  });
}
