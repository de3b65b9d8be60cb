import { signal } from '@preact/signals';
import type { TrackIndex } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { startCollectionCache, stopCollectionCache } from '#device/services/study/collection-cache.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';
import { loadDayContent, readToday } from '#device/services/study/read-day.ts';
import { preloadSyncNotice } from './preload-sync-notice.ts';

export interface TodayState {
  /** The ID of the option that the learner chose for the course's first question, or `null`. */
  readonly loggedAnswer: string | null;
  /** `null` if the learner hasn't started studying on this device yet. */
  readonly day: DayOverview | null;
}

export function createTodayModel(services: Services, track: TrackIndex) {
  const { progress, content, clock } = services;
  const state = signal<TodayState | null>(null);
  const error = signal<StorageError | null>(null);
  /** Why earlier pages' answers are still in the journal. Today can't count them until they're in the log. */
  const saveError = signal<StorageError | null>(null);

  let isDisposed = false;

  const load = createLatestLoader(async (isLatest) => {
    const cacheForReview = startCollectionCache(progress);
    const [result] = await Promise.all([readToday(services, track), preloadSyncNotice(services)]);
    if (isDisposed || !isLatest()) return;
    error.value = result.ok ? null : result.error;
    if (services.journal.entries().length === 0) saveError.value = null;
    if (!result.ok) return;
    const day = result.value.getDayOverview(clock.now());
    if (day?.collection) cacheForReview(day.collection);
    state.value = { loggedAnswer: result.value.firstAnswerId, day };
  });

  const saveLeftovers = async (): Promise<void> => {
    saveError.value = await moveJournalToLog(services);
  };

  return {
    state,
    error,
    saveError,
    load,
    retry: () => saveLeftovers().then(load),
    watch: () => {
      void saveLeftovers();
      const stopWatching = loadAndWatch(progress, load);
      // Parse these files while the database opens. A new visitor doesn't need them yet.
      if (readFirstPaint().isReturning) void loadDayContent(content);
      return () => {
        isDisposed = true;
        stopWatching();
        stopCollectionCache(progress);
      };
    },
  };
}
