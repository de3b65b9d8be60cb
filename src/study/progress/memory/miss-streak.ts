import type { CardRow } from '#study/progress/projections/rows.ts';
import { decodeFirstAnswer } from '#study/scheduling/first-answers.ts';

/**
 * Counts the misses since the last day on which any of these cards was recalled. Only each card's first answer of a day
 * counts.
 */
export function countMissStreak(rows: readonly CardRow[]): number {
  const answers = rows.flatMap(({ firstAnswers }) => firstAnswers.map(decodeFirstAnswer));
  const lastRecallDay = Math.max(...answers.filter(({ isRecalled }) => isRecalled).map(({ day }) => day));
  return answers.filter(({ day }) => day > lastRecallDay).length;
}
