/**
 * Hands the collection that Today has counted on to the review, so that the first card does not wait for the same work
 * again. The collection is dropped at the first change of the log, in this tab or another, and when its day is over.
 */
import type { Collection } from '#study/planner/collection.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';

interface Counting {
  readonly stop: () => void;
  isOutdated: boolean;
  collection?: Collection;
}

const countings = new WeakMap<Services['progress'], Counting>();

/** Call this before reading the log, so that no change is missed. It returns a function that keeps the collection. */
export function startCollectionCache(progress: Services['progress']): (collection: Collection) => void {
  countings.get(progress)?.stop();
  const counting: Counting = { isOutdated: false, stop: progress.subscribe(() => (counting.isOutdated = true)) };
  countings.set(progress, counting);
  return (collection) => void (counting.collection = collection);
}

/** Call this when Today closes. A review that opens in its place takes the collection before the timer drops it. */
export function stopCollectionCache(progress: Services['progress']): void {
  const counting = countings.get(progress);
  setTimeout(() => {
    counting?.stop();
    if (countings.get(progress) === counting) countings.delete(progress);
  });
}

/** The collection that was counted last, if it is still true. It is handed out only once. */
export function takeCachedCollection({
  progress,
  clock,
}: Pick<Services, 'progress' | 'clock'>): Collection | undefined {
  const counting = countings.get(progress);
  counting?.stop();
  countings.delete(progress);
  return !counting?.isOutdated && counting?.collection?.today === toStudyDay(clock.now())
    ? counting.collection
    : undefined;
}
