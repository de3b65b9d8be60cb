import type { CardRow } from '#study/progress/projections/rows.ts';
import { decodeFirstAnswer } from '#study/scheduling/first-answers.ts';

/**
 * Counts the misses since the last day on which any of these cards was recalled. Only each card's first answer of a day
 * counts.
 */
export function countMissStreak(rows: readonly CardRow[]): number {
  const answers = rows.flatMap(({ firstAnswers }) => firstAnswers.map(decodeFirstAnswer));
  // This is `-Infinity` if there's no recall, so that every answer counts.
  const lastRecallDay = Math.max(...answers.filter(({ isRecalled }) => isRecalled).map(({ day }) => day));
  return answers.filter(({ day }) => day > lastRecallDay).length;
}
