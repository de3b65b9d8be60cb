import { formatCount } from '#base/plural.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { isWeekly, getReviewMinutes } from '#study/planner/rhythm.ts';
import { estimateReviewMinutes } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { PlannedSchedule } from '#device/services/cards/import-plan.ts';

/** Says what taking these schedules means for the learner's coming days. */
export function describeHistoryOutlook(
  schedules: readonly PlannedSchedule[],
  settings: Settings,
  today: StudyDay,
): string {
  const active = schedules.flatMap(({ after }) => (after.memory && !after.isSuspended ? after.memory : []));
  const away = schedules.filter(({ after }) => after.isSuspended).length;
  const kept = `Each card keeps its due date${away > 0 ? `, and ${formatCount(away, 'card stays', 'cards stay')} suspended` : ''}.`;
  const due = active.filter(({ dueDay }) => dueDay <= today).length;
  if (due === 0) return kept;
  const waiting = `${kept} ${formatCount(due, 'card is', 'cards are')} due now`;
  const minutes = getReviewMinutes(settings, today);
  if (estimateReviewMinutes(2 * due) <= minutes) return `${waiting}.`;
  const limit = `${formatCount(minutes, 'minute')} ${isWeekly(settings, today) ? 'a review' : 'a day'}`;
  return `${waiting}. Catching up may take a while, because your limit is ${limit} and the course keeps up to half of that.`;
}

/** Says how fast the imported cards that are new join the reviews. */
export function describeNewCardPace(settings: Settings, today: StudyDay): string {
  if (settings.newCardsPerDay === 0) {
    return 'Your reviews won’t include any new cards, because your limit in Settings is 0.';
  }
  const period = isWeekly(settings, today) ? 'week' : 'day';
  return `Your reviews include up to ${formatCount(settings.newCardsPerDay, 'new card')} a ${period}.`;
}
