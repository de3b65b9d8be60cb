import { useEffect, useState } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import { type OfflineStatus, watchOfflineReadiness } from '#device/services/updates/offline-readiness.ts';

/** Whether the app and the learner's cards would work offline. Returns `null` until that's known. */
export function useOfflineReadiness(): OfflineStatus | null {
  const { progress } = useServices();
  const [status, setStatus] = useState<OfflineStatus | null>(null);
  const cacheCardFiles = async (): Promise<boolean> =>
    (await import('#view/features/formulas/offline-maths.ts')).prepareFormulasForOffline(progress);
  useEffect(() => watchOfflineReadiness(setStatus, cacheCardFiles), []);
  return status;
}
