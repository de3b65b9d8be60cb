/** The text on Today and at the end of a review about what isn't in today's tasks. */
import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getDayPlan } from '#study/planner/day-plan.ts';
import { skipDaysOff } from '#study/planner/days-off.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { listAvailableCards, listUnstartedOwnCards } from '#study/planner/new-cards.ts';
import { isBehind } from '#study/planner/pace.ts';
import { findNextReview } from '#study/planner/return-days.ts';
import { isWeekly } from '#study/planner/rhythm.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import { formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';

/** Mentions the cards that today's review has left in one sentence, on the most pressing kind. Returns '' for none. */
export function describeRemainingCards(
  { due, toRetry, fresh }: DayOverview['remainingCounts'],
  collection: Collection,
): string {
  if (due > 0) return describeMoreDueCards(due, collection);
  if (toRetry > 0) return `${formatCount(toRetry, 'missed card is', 'missed cards are')} left.`;
  return fresh > 0 ? `${formatCount(fresh, 'new card is', 'new cards are')} ready if you have time.` : '';
}

function describeMoreDueCards(count: number, collection: Collection): string {
  const dueText = `${formatCount(count, 'more card is', 'more cards are')} due`;
  const canWait = getDayPlan(collection).deadline?.nextDay !== null && !isBehind(collection);
  return canWait ? `${dueText}, but can wait for another day.` : `${dueText}.`;
}

/**
 * Says in one sentence when there's next something to do, or returns an empty string if nothing is coming. It's also
 * empty while a lesson or practice is open, because finishing those changes the days ahead.
 */
export function describeUpcomingPlan(collection: Collection): string {
  const { settings, today } = collection;
  if (getDayPlan(collection).open.some(({ kind }) => kind !== 'review')) return '';
  const nextStudyDay = skipDaysOff(settings, today + 1);
  const minutes = sumMinutes(getDayPlan({ ...collection, today: nextStudyDay }).open);
  const reviewDay = minutes > 0 && nextStudyDay === today + 1 ? undefined : findNextReview(collection)?.today;
  // Own cards can have a review on a day off.
  if (minutes > 0 && (reviewDay ?? Infinity) >= nextStudyDay) {
    return nextStudyDay === today + 1
      ? `Tomorrow takes about ${formatCount(minutes, 'minute')}.`
      : `Your plan continues on ${formatWeekdayAndDate(nextStudyDay)}.`;
  }
  if (reviewDay === undefined) return describeCardsOnHold(collection);
  const when = isWeekly(settings, reviewDay) ? `on ${formatWeekdayAndDate(reviewDay)}` : describeDue(reviewDay, today);
  return `Your next review is ${when}.`;
}

/** Returns an empty string unless a new-card limit of 0 is keeping cards out of the reviews. */
function describeCardsOnHold(collection: Collection): string {
  if (collection.settings.newCardsPerDay > 0) return '';
  const count = listAvailableCards(collection).length + listUnstartedOwnCards(collection).length;
  if (count === 0) return '';
  return `${formatCount(count, 'new card is', 'new cards are')} on hold, because “New cards per day” is 0 in Settings.`;
}
