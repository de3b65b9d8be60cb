import { counted } from '#base/counted.ts';
import type { Settings } from '#progress/log/settings.ts';
import { daysToCatchUp } from '#progress/planning/catching-up.ts';
import { isWeekly, reviewMinutesOn } from '#progress/planning/weekly-review.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import type { StudyDay } from '#scheduling/study-day.ts';
import type { PlannedSchedule } from '#services/cards/import-plan.ts';
import { pauses } from '#services/cards/pauses.ts';

/** Says what taking these schedules means for the learner's coming days. */
export async function outlookWords(
  schedules: readonly PlannedSchedule[],
  settings: Settings,
  today: StudyDay,
): Promise<string> {
  const active = schedules.flatMap(({ after }) => (after.memory && !after.isSuspended ? after.memory : []));
  const away = schedules.filter(({ after }) => after.isSuspended).length;
  const kept = `Each card keeps its due date${away > 0 ? `, and ${counted(away, 'card stays', 'cards stay')} suspended` : ''}.`;
  const due = active.filter(({ dueDay }) => dueDay <= today).length;
  if (due === 0) return kept;
  const pause = pauses();
  const days = await daysToCatchUp(fsrs, active, { today, settings }, () => pause(0));
  const waiting = `${kept} ${counted(due, 'card is', 'cards are')} due now`;
  if (days === 1) return `${waiting}.`;
  const minutes = `${counted(reviewMinutesOn(settings, today), 'minute')} ${isWeekly(settings, today) ? 'a review' : 'a day'}`;
  const time = days === null ? 'more than a year' : `about ${days} days`;
  return `${waiting}. With half of your ${minutes}, catching up takes ${time}. The other half stays free for the course.`;
}

/** Says how fast the imported cards that are new join the reviews. */
export function newCardsWords(settings: Settings, today: StudyDay): string {
  if (settings.newCardsPerDay === 0)
    return 'Your reviews won’t include any new cards, because your limit in Settings is 0.';
  const period = isWeekly(settings, today) ? 'week' : 'day';
  return `Your reviews include up to ${counted(settings.newCardsPerDay, 'new card')} a ${period}.`;
}
