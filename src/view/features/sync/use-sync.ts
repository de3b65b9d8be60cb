import { useEffect, useState } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import type { SyncService } from '#device/services/sync/sync-service.ts';

/** Loads the code of sync, and returns `null` until it is there. */
export function useSync(): SyncService | null {
  const { sync } = useServices();
  const [service, setService] = useState<SyncService | null>(null);
  // If the code cannot be loaded, the app already offers to reload the page.
  useEffect(() => void (sync.open() as Promise<SyncService>).then(setService, () => {}), []);
  return service;
}
