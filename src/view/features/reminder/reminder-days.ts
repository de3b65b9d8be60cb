/** Works out the study days on which the reminder rings. It knows nothing about the calendar file's format. */
import type { Settings } from '#study/progress/log/settings.ts';
import { listStudyDays } from '#study/planner/days-off.ts';
import { getNextReviewDay } from '#study/planner/rhythm.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export type ReminderSettings = Pick<Settings, 'reviewOn' | 'readyBy' | 'readyByWeekdays'>;

const EVERY_WEEKDAY = 0b111_1111;

export interface ReminderDays {
  /** The learner's chosen days up to the deadline. It's empty if the usual reminder already rings on those days. */
  readonly deadlineDays: readonly StudyDay[];
  /** The first day of the usual reminder, which then repeats daily or weekly forever. */
  readonly firstUsualDay: StudyDay;
}

export function planReminderDays(settings: ReminderSettings, fromDay: StudyDay): ReminderDays {
  if (!hasDeadlineRhythm(settings, fromDay)) {
    return { deadlineDays: [], firstUsualDay: getNextReviewDay(settings, fromDay) };
  }
  return {
    deadlineDays: listStudyDays(settings, fromDay, settings.readyBy),
    firstUsualDay: getNextReviewDay(settings, settings.readyBy + 1),
  };
}

/** Whether a deadline changes the reminder, either by having days off or by suspending a weekly review. */
export const hasDeadlineRhythm = (settings: ReminderSettings, today: StudyDay): boolean =>
  settings.readyBy >= today &&
  (settings.reviewOn !== 'everyDay' || ![0, EVERY_WEEKDAY].includes(settings.readyByWeekdays));
