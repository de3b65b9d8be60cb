import { formatCount } from '#base/plural.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { isWeekly, getReviewMinutes } from '#study/planner/rhythm.ts';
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
  const limitMinutes = getReviewMinutes(settings, today);
  // Course cards can take up to half of the review time, so the imported cards only fit for sure if twice as many
  // would.
  if (estimateReviewMinutes(2 * dueCount) <= limitMinutes) return `${backlogText}.`;
  const limitText = `${formatCount(limitMinutes, 'minute')} ${isWeekly(settings, today) ? 'a review' : 'a day'}`;
  return `${backlogText}. Catching up may take a while, because your limit is ${limitText} and the course keeps up to half of that.`;
}

/** Describes how quickly the imported cards that have no history will be added to the reviews. */
export function describeNewCardPace(settings: Settings, today: StudyDay): string {
  if (settings.newCardsPerDay === 0) {
    return 'Your reviews won’t include any new cards, because your limit in Settings is 0.';
  }
  // With weekly reviews, new cards only come on the review day, so the daily limit is also the weekly one.
  const period = isWeekly(settings, today) ? 'week' : 'day';
  return `Your reviews include up to ${formatCount(settings.newCardsPerDay, 'new card')} a ${period}.`;
}
