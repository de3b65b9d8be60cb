import { useEffect, useState } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import type { SyncService } from '#optional/sync/services/sync-service.ts';

/** Lazy-loads the sync service, and returns `null` until it's ready. */
export function useSync(): SyncService | null {
  const { sync } = useServices();
  const [service, setService] = useState<SyncService | null>(null);
  // Errors are ignored, because the app already offers to reload the page if code fails to load.
  useEffect(() => void (sync.open() as Promise<SyncService>).then(setService, () => {}), []);
  return service;
}
