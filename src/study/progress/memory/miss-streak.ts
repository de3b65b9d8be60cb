import type { CardRow } from '#study/progress/projections/rows.ts';
import { decodeFirstAnswer } from '#study/scheduling/first-answers.ts';

/** How many first answers to these cards were misses since the last day on which any of them was recalled. */
export function countMissStreak(rows: readonly CardRow[]): number {
  const answers = rows.flatMap(({ firstAnswers }) => firstAnswers.map(decodeFirstAnswer));
  const lastRecallDay = Math.max(...answers.filter(({ isRecalled }) => isRecalled).map(({ day }) => day));
  return answers.filter(({ day }) => day > lastRecallDay).length;
}
