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
 * Today's collection, kept up to date, for a screen that says when something comes back. It is `null` while the log or the
 * deck has not been read, and the screen then promises nothing.
 */
export const useCollection = (): Collection | null => useScreenModel(watchCollection).state.value.collection;

function watchCollection(services: Services) {
  const { state, set } = createModelState<{ readonly collection: Collection | null }>({ collection: null });
  const load = createLatestLoader(async (isLatest) => {
    const read = await readCollection(services).catch(nullIfUnavailable);
    if (isLatest()) set({ collection: read?.ok ? read.value : null });
  });
  return { state, watch: () => loadAndWatch(services.progress, load) };
}
