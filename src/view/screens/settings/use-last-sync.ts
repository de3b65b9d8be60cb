import { useEffect, useState } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';

/**
 * Returns the last successful sync, as a dependency for screens that have to refresh after a sync. The sync service
 * isn't loaded while sync is off.
 */
export function useLastSync(): object | undefined {
  const { sync } = useServices();
  const [lastSync, setLastSync] = useState<object>();
  useEffect(() => {
    if (!sync.isOn()) return undefined;
    // If the sync service fails to load, nothing can sync, so the error is ignored.
    const subscription = sync.open().then(
      ({ state }) => state.subscribe(({ worked }) => setLastSync(worked)),
      () => {},
    );
    return () => void subscription.then((unsubscribe) => unsubscribe?.());
  }, []);
  return lastSync;
}
