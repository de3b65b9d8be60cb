import { useEffect, useState } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';

/**
 * Returns the report from the last successful sync, for use as a hook dependency by screens that have to refresh after
 * a sync. It doesn't load the sync service if sync is off.
 */
export function useLastSync(): object | undefined {
  const { sync } = useServices();
  const [lastSync, setLastSync] = useState<object>();
  useEffect(() => {
    if (!sync.isOn()) return undefined;
    // If the sync service fails to load, nothing can sync, so the error is ignored.
    const subscription = sync.open().then(
      ({ state }) => state.subscribe(({ worked: lastSuccess }) => setLastSync(lastSuccess)),
      () => {},
    );
    return () => void subscription.then((unsubscribe) => unsubscribe?.());
  }, []);
  return lastSync;
}
