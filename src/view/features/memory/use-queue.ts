import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import type { Services } from '#services/services.ts';
import { todaysQueue, type TodaysQueue } from '#services/study/todays-queue.ts';
import { keepLoading, latestLoad, stateOf, useWatched } from '#features/page/screen-model.ts';

/**
 * Today's queue, kept up to date, for a screen that says when something comes back. It is `null` while the log or the
 * deck has not been read, and the screen then promises nothing.
 */
export const useQueue = (): TodaysQueue | null => useWatched(watchQueue).state.value.queue;

function watchQueue(services: Services) {
  const { state, set } = stateOf<{ readonly queue: TodaysQueue | null }>({ queue: null });
  const load = latestLoad(async (isLatest) => {
    const read = await todaysQueue(services).catch(nullIfUnavailable);
    if (isLatest()) set({ queue: read?.ok ? read.value : null });
  });
  return { state, watch: () => keepLoading(services.progress, load) };
}
