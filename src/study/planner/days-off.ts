/** Under a deadline, the learner chooses their weekdays. The other days up to the date are days off. */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { getReviewDayForDueDay, getWeekday, type ReviewRhythm } from './rhythm.ts';

export type ChosenDays = Pick<Settings, 'readyBy' | 'readyByWeekdays'>;
export type ReviewDaySettings = ReviewRhythm & ChosenDays;

/** Whether the bit for `weekday` is set. Monday is weekday 0 and the lowest bit. */
export const hasWeekday = (weekdayBits: number, weekday: number): boolean => (weekdayBits & (1 << weekday)) !== 0;

/** Until the learner has chosen any weekdays, no day is a day off. */
export const isDayOff = ({ readyBy, readyByWeekdays }: ChosenDays, day: StudyDay): boolean =>
  day <= readyBy && readyByWeekdays !== 0 && !hasWeekday(readyByWeekdays, getWeekday(day));

/** Returns the first day, on or after `day`, that isn't a day off. */
export const skipDaysOff = (settings: ChosenDays, day: StudyDay): StudyDay =>
  isDayOff(settings, day) ? skipDaysOff(settings, day + 1) : day;

/** Lists the days from `firstDay` to `lastDay`, including both, that aren't days off. */
export const listStudyDays = (settings: ChosenDays, firstDay: StudyDay, lastDay: StudyDay): readonly StudyDay[] =>
  Array.from({ length: lastDay - firstDay + 1 }, (_, index) => firstDay + index).filter(
    (day) => !isDayOff(settings, day),
  );

/** Returns the first day, on or after `fromDay`, on which the learner plans to review a course card with this due day. */
export const getPlannedReviewDay = (settings: ReviewDaySettings, dueDay: StudyDay, fromDay = dueDay): StudyDay =>
  getReviewDayForDueDay(settings, dueDay, skipDaysOff(settings, Math.max(dueDay, fromDay)));

/** The same for any card. Own cards aren't part of the deadline, so they have no days off. */
export function getCardReviewDay(
  settings: ReviewDaySettings,
  cardId: string,
  dueDay: StudyDay,
  fromDay = dueDay,
): StudyDay {
  return getPlannedReviewDay(isOwnCardId(cardId) ? { ...settings, readyByWeekdays: 0 } : settings, dueDay, fromDay);
}
