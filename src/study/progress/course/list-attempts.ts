/** Turns the rows of one assessment's attempts into the list that the learner sees, which has every result. */
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import type { AttemptRow, QuizHistoryRow, QuizResult } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { findBestFinish, findCountedResult, isConceptTopic, listResults } from './quiz-history.ts';

/**
 * Returns the attempt, followed by a copy for each finish that doesn't count. A copy has its own ID, so that its result
 * has its own URL.
 */
export function listFinishes<Row extends AttemptRow>(row: Row): readonly Row[] {
  const copies = (row.otherFinishes ?? []).map((finish, index) => ({
    ...row,
    ...finish,
    attempt: `${row.attempt}~${index + 2}`,
    isOutscored: true,
  }));
  return [row, ...copies];
}

/** Lists the topic's attempts that have a result, newest first, after the last one to be started if that has none. */
export function listQuizAttemptIds(history: QuizHistoryRow, topic: string, today: StudyDay): readonly string[] {
  const results = listResults(history, topic, today);
  const endedIds = results.filter((result) => result === findBestFinish(results, result)).map(({ attempt }) => attempt);
  const openEntries = history.started.filter((entry) => entry.topic === topic && !endedIds.includes(entry.attempt));
  return [...openEntries.map(({ attempt }) => attempt), ...endedIds.toReversed()];
}

/** Gives a lapsed quiz its fail, and marks a quiz that lost to another from the same day. */
export function applyQuizResults(row: AttemptRow, results: readonly QuizResult[]): AttemptRow {
  const result = results.find(({ attempt }) => attempt === row.attempt);
  if (!result || !isConceptTopic(result.topic)) return row;
  const { right, of, passed, day } = result;
  const endedRow = row.result ? row : { ...row, day, result: { right, of, passed, at: row.startedAt } };
  const daysResult = findCountedResult(results.filter((other) => other.day === endedRow.day));
  return daysResult?.attempt === row.attempt ? endedRow : { ...endedRow, isOutscored: true };
}

/** Whether this is a concept's quiz that couldn't be passed any more, and wasn't finished on that day. */
export const hasLapsed = ({ results }: QuizHistoryRow, { attempt }: DatedAttempt, today: StudyDay): boolean =>
  results.some((result) => result.attempt === attempt && result.isUnfinished && result.day !== today);
