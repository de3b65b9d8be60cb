import type { Collection } from '#study/planner/collection.ts';
import { isBuried } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { HistoryStateKey, NavigationService } from '#device/services/device/navigation-service.ts';

/** How many of the day's cards were already done when the link was followed. */
const START: HistoryStateKey<{ readonly day: StudyDay; readonly done: number }> = { name: 'reviewStart' };

/** What is left of the cards that a link promised, so that reloading the page or coming back to it doesn't add more. */
export function countPromisedCardsLeft(
  promised: number,
  { studyRows, today }: Collection,
  navigation: NavigationService,
): number {
  const done = studyRows.cardRows.filter((row) => row.reviewDay === today || isBuried(row.buriedUntil, today)).length;
  const start = navigation.entryState(START);
  if (start?.day === today) return Math.max(0, promised - Math.max(0, done - start.done));
  navigation.setEntryState(START, { day: today, done });
  return promised;
}
