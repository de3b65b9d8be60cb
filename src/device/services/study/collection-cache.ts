/**
 * Caches the collection that Today builds, so that the review can show its first card without building it again. The
 * cache is invalidated as soon as the log changes, in any tab, and when the study day ends.
 */
import type { Collection } from '#study/planner/collection.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';

interface CacheEntry {
  /** Unsubscribes from the log's changes. */
  readonly stop: () => void;
  isOutdated: boolean;
  collection?: Collection;
}

const entriesByStore = new WeakMap<Services['progress'], CacheEntry>();

/** Call this before reading the log, so that no change is missed. Returns a function that caches the collection. */
export function startCollectionCache(progress: Services['progress']): (collection: Collection) => void {
  entriesByStore.get(progress)?.stop();
  const entry: CacheEntry = { isOutdated: false, stop: progress.subscribe(() => (entry.isOutdated = true)) };
  entriesByStore.set(progress, entry);
  return (collection) => void (entry.collection = collection);
}

/**
 * Call this when Today closes. The cache is cleared in a later task, so a review that opens next can still take the
 * collection.
 */
export function stopCollectionCache(progress: Services['progress']): void {
  const entry = entriesByStore.get(progress);
  setTimeout(() => {
    entry?.stop();
    if (entriesByStore.get(progress) === entry) entriesByStore.delete(progress);
  });
}

/** Returns the cached collection if it's still valid, and clears the cache. */
export function takeCachedCollection({
  progress,
  clock,
}: Pick<Services, 'progress' | 'clock'>): Collection | undefined {
  const entry = entriesByStore.get(progress);
  entry?.stop();
  entriesByStore.delete(progress);
  return !entry?.isOutdated && entry?.collection?.today === toStudyDay(clock.now()) ? entry.collection : undefined;
}
