import { useEffect } from 'preact/hooks';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { formatSyncStatus } from './sync-status-text.ts';
import { useSync } from './use-sync.ts';

/**
 * Shows the sync status on Today. Learners return there after finishing a step, so mounting it also syncs their
 * changes.
 */
export function SyncStatusLink() {
  const { clock } = useServices();
  const sync = useSync();
  useEffect(() => void sync?.syncChanges(), [sync]);
  const state = sync?.state.value;
  if (!state?.pairing) return null;
  return (
    <Button variant="quiet" href={href('/you/sync/')}>
      <span class="quiet">{formatSyncStatus(state, clock.now())}</span>
    </Button>
  );
}
