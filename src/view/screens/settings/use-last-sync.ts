import { useEffect, useState } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';

/** The last sync that has worked, for screens that show what a sync may bring. While sync is off, its code is not loaded. */
export function useLastSync(): object | undefined {
  const { sync } = useServices();
  const [lastSync, setLastSync] = useState<object>();
  useEffect(() => {
    if (!sync.isOn()) return undefined;
    // If the code of sync cannot be loaded, nothing arrives.
    const watching = sync.open().then(
      ({ state }) => state.subscribe(({ worked }) => setLastSync(worked)),
      () => {},
    );
    return () => void watching.then((stop) => stop?.());
  }, []);
  return lastSync;
}
