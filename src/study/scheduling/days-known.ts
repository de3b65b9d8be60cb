import type { Grade } from './memory.ts';

/** Updates the number of study days on which a card was graded since the last day with an Again or Hard grade. */
export function updateDaysKnown(daysKnown: number, grade: Grade, isNewDay: boolean): number {
  if (grade === 'again' || grade === 'hard') return 0;
  return isNewDay ? daysKnown + 1 : daysKnown;
}
