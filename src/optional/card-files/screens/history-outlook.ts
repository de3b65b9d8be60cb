import { formatCount } from '#base/plural.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { countDaysPerReview, isWeekly, getMaxDayMinutes } from '#study/planner/rhythm.ts';
import { OWN_SHARE_ON_COURSE } from '#study/planner/time-budget.ts';
import { estimateReviewMinutes } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { PlannedSchedule } from '#optional/card-files/worker/import/import-schedules.ts';

/**
 * Describes how importing these schedules would affect the learner's reviews: how many cards would be due at once, and
 * whether they'd fit in the time limit.
 */
export function describeHistoryOutlook(
  schedules: readonly PlannedSchedule[],
  settings: Settings,
  today: StudyDay,
): string {
  const activeMemoryStates = schedules.flatMap(({ after }) => (after.memory && !after.isSuspended ? after.memory : []));
  const suspendedCount = schedules.filter(({ after }) => after.isSuspended).length;
  const dueDatesText = `Each card keeps its due date${suspendedCount > 0 ? `, and ${formatCount(suspendedCount, 'card stays', 'cards stay')} suspended` : ''}.`;
  const dueCount = activeMemoryStates.filter(({ dueDay }) => dueDay <= today).length;
  if (dueCount === 0) return dueDatesText;
  const backlogText = `${dueDatesText} ${formatCount(dueCount, 'card is', 'cards are')} due now`;
  const limitMinutes = getMaxDayMinutes(settings, today);
  // On the course, own cards can only count on their share of the time.
  if (estimateReviewMinutes(dueCount / OWN_SHARE_ON_COURSE) <= limitMinutes) return `${backlogText}.`;
  const limitText = `${formatCount(limitMinutes, 'minute')} ${isWeekly(settings, today) ? 'a review' : 'a day'}`;
  return `${backlogText}. Catching up may take a while, because you have ${limitText}, and they’re shared with the course once you start it.`;
}

/** Describes how quickly the imported cards that have no history will be added to the reviews. */
export function describeNewCardPace(settings: Settings, today: StudyDay): string {
  if (settings.newCardsPerDay === 0) {
    return 'Your reviews won’t include any new cards, because your limit in Settings is 0.';
  }
  const limit = settings.newCardsPerDay * countDaysPerReview(settings, today);
  const period = isWeekly(settings, today) ? 'week' : 'day';
  return `Your reviews include up to ${formatCount(limit, 'new card')} a ${period}.`;
}
