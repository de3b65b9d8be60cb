import type { Collection } from '#study/planner/collection.ts';
import { isBuried } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { HistoryStateKey, NavigationService } from '#device/services/browser/navigation-service.ts';

/** Records how many of the day's cards were already done when the learner followed the link. */
const REVIEW_START_KEY: HistoryStateKey<{ readonly day: StudyDay; readonly done: number }> = { name: 'reviewStart' };

/**
 * A link such as `/review/#5` promises a number of cards. Returns how many of them are left, so that reloading the page
 * or coming back to it doesn't add more.
 */
export function countPromisedCardsLeft(
  promisedCount: number,
  { studyRows, today }: Collection,
  navigation: NavigationService,
): number {
  const doneCount = studyRows.cardRows.filter(
    (row) => row.reviewDay === today || isBuried(row.buriedUntil, today),
  ).length;
  const start = navigation.entryState(REVIEW_START_KEY);
  if (start?.day === today) return Math.max(0, promisedCount - Math.max(0, doneCount - start.done));
  navigation.setEntryState(REVIEW_START_KEY, { day: today, done: doneCount });
  return promisedCount;
}

/** Makes the URL promise this many cards from now on, or the whole review, so that a reload opens the same review. */
export function promiseCardsInUrl(promisedCount: number | undefined, navigation: NavigationService): void {
  navigation.rewriteUrl({ fragment: promisedCount ? String(promisedCount) : '' });
  navigation.setEntryState(REVIEW_START_KEY, undefined);
}
