import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { AttemptRow, QuizHistoryRow, QuizResult } from '#study/progress/projections/rows.ts';
import { findLatestResult, isTakenToday } from './quiz-history.ts';

export interface Quizzes {
  readonly history: QuizHistoryRow;
  /** Each topic's latest attempt, by topic, if it has at least one answer but no result yet. */
  readonly openAttempts: ReadonlyMap<string, AttemptRow>;
}

export type QuizStatus =
  | { readonly kind: 'notTaken' }
  | { readonly kind: 'open'; readonly answered: number; readonly of: number }
  | { readonly kind: 'finished'; readonly result: QuizResult };

/** An unfinished attempt comes before the latest result, unless it can't be continued until tomorrow. */
export function computeQuizStatus({ history, openAttempts }: Quizzes, topic: string, today: StudyDay): QuizStatus {
  const attempt = isTakenToday(history, topic, today) ? undefined : openAttempts.get(topic);
  if (attempt) return { kind: 'open', answered: attempt.answers.length, of: attempt.items.length };
  const result = findLatestResult(history, topic, today);
  return result ? { kind: 'finished', result } : { kind: 'notTaken' };
}
