/**
 * A card is *learned* once any one device's first answer of the day is right, on a day after the card's first. Each
 * device has its own first answer, so that a miss that syncs in from another one can't take that away.
 */
import { isImpossibleDay } from './next-day.ts';
import type { StudyDay } from './study-day.ts';

/** The days are dropped once the card is learned, because card rows are loaded before the first card is shown. */
export type Learning = 'learned' | AnswerDays;

interface AnswerDays {
  /** The earliest day with an answer. */
  readonly firstDay: StudyDay;
  /** The latest day on which a device's first answer was right, or 0. */
  readonly rightDay: StudyDay;
  /** The day of each device's last answer. */
  readonly lastDays: Readonly<Record<string, StudyDay>>;
}

export function updateLearning(
  before: Learning | undefined,
  device: string,
  day: StudyDay,
  isRight: boolean,
): Learning {
  if (before === 'learned') return before;
  const { lastDays, ...days } = before ?? { firstDay: day, rightDay: 0, lastDays: {} };
  const isRightFirstTime = isRight && lastDays[device] !== day;
  const firstDay = Math.min(days.firstDay, day);
  const rightDay = isRightFirstTime ? Math.max(days.rightDay, day) : days.rightDay;
  // If a wrong clock put the device's last answer far in the future, this one still counts as a later day's.
  const isLearned = rightDay > firstDay || (isRightFirstTime && isImpossibleDay(lastDays[device] ?? null, day));
  return isLearned ? 'learned' : { firstDay, rightDay, lastDays: { ...lastDays, [device]: day } };
}
