import { useEffect } from 'preact/hooks';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { formatSyncStatus } from './sync-status-text.ts';
import { useSync } from './use-sync.ts';

/** Shows when sync last succeeded. A learner who sees this has just finished a step, so it also syncs their answers. */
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
