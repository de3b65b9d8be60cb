import type { Collection } from '#study/planner/collection.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import {
  loadAndWatch,
  createLatestLoader,
  createModelState,
  useScreenModel,
} from '#view/features/page/screen-model.ts';
import { readCollection } from '#device/services/study/read-collection.ts';

/**
 * Returns the learner's cards and schedules as of today, kept up to date, for screens that say when something comes
 * back. It's `null` while loading, or if the log or the deck can't be read, and the screen then shouldn't promise a
 * date.
 */
export const useCollection = (): Collection | null => useScreenModel(createCollectionModel).state.value.collection;

function createCollectionModel(services: Services) {
  const { state, set } = createModelState<{ readonly collection: Collection | null }>({ collection: null });
  const load = createLatestLoader(async (isLatest) => {
    const result = await readCollection(services).catch(nullIfUnavailable);
    if (isLatest()) set({ collection: result?.ok ? result.value : null });
  });
  return { state, watch: () => loadAndWatch(services.progress, load) };
}
