import { signal } from '@preact/signals';
import type { TrackIndex } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { readFirstPaint } from '#device/services/device/first-paint.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { startCollectionCache, stopCollectionCache } from '#device/services/study/collection-cache.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';
import { loadDayContent, readToday } from '#device/services/study/read-day.ts';

export interface TodayState {
  /** The answer to the first question of the course, or `null`. */
  readonly answered: string | null;
  /** `null` if nobody has begun the course on this device yet. */
  readonly day: DayOverview | null;
}

export function createTodayModel(services: Services, { modules }: TrackIndex) {
  const { progress, content, clock } = services;
  const state = signal<TodayState | null>(null);
  const error = signal<StorageError | null>(null);

  let isClosed = false;

  const load = createLatestLoader(async (isLatest) => {
    const keepForReview = startCollectionCache(progress);
    const read = await readToday(services, modules);
    if (isClosed || !isLatest()) return;
    error.value = read.ok ? null : read.error;
    if (!read.ok) return;
    const day = read.value.dayAt(clock.now());
    if (day?.collection) keepForReview(day.collection);
    state.value = { answered: read.value.answered, day };
  });

  return {
    state,
    error,
    load,
    watch: () => {
      const stop = loadAndWatch(progress, load);
      // These files are parsed while the database opens. Somebody who is new does not need them yet.
      if (readFirstPaint().isReturning) void loadDayContent(content);
      return () => {
        isClosed = true;
        stop();
        stopCollectionCache(progress);
      };
    },
  };
}
