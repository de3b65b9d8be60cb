import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { ok } from '#base/result.ts';
import type { TrackIndex } from '#content/compiled.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { useServices } from '#device/services/services.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { startCollectionCache, stopCollectionCache } from '#device/services/study/collection-cache.ts';
import { loadDayContent, readToday } from '#device/services/study/read-day.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { preloadSyncNotice } from './preload-sync-notice.ts';

/** Reads what Today shows, and writes any answers that earlier pages left in the journal, so that they count. */
export function useToday(track: TrackIndex) {
  const services = useServices();
  const { progress, content, journal, clock } = services;
  const [saveError, setSaveError] = useState<StorageError | null>(null);
  const saveLeftovers = async () => setSaveError(await moveJournalToLog(services));
  useLayoutEffect(() => {
    void saveLeftovers();
    // Parse these files while the database opens. A new visitor doesn't need them yet.
    if (readFirstPaint().isReturning) void loadDayContent(content);
    return () => stopCollectionCache(progress);
  }, []);

  const { value, error, retry } = useProgress(async () => {
    const cacheForReview = startCollectionCache(progress);
    const [result] = await Promise.all([readToday(services, track), preloadSyncNotice(services)]);
    if (journal.entries().length === 0) setSaveError(null);
    return result.ok ? ok({ ...result.value, cacheForReview }) : result;
  });
  // Planning the day is slow, so it's done here and not for a read that's stale or ends after Today has closed.
  const day = useMemo(() => value?.getDayOverview(clock.now()), [value]);
  useLayoutEffect(() => {
    if (day?.collection) value?.cacheForReview(day.collection);
  }, [day]);

  return {
    /** `undefined` until the log has been read, and `null` if the learner hasn't started studying on this device. */
    day,
    /** The ID of the option that the learner chose for the course's first question, or `null`. */
    loggedAnswer: value?.firstAnswerId ?? null,
    readError: error,
    saveError,
    retry: () => void saveLeftovers().then(retry),
  };
}
