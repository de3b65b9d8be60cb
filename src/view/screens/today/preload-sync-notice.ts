import type { Services } from '#device/services/services.ts';
import { preloadComponent } from '#view/ui/layout/deferred.tsx';

/**
 * Wait for this before rendering a day, so that a notice about a sync problem is part of the first render. The notice
 * is in Today's own chunk (`build/bundle/chunk-groups.ts`), so nothing is downloaded.
 */
export async function preloadSyncNotice({ sync, optional }: Services): Promise<void> {
  if (sync.isOn()) await preloadComponent(optional.loadSyncProblemNotice);
}
