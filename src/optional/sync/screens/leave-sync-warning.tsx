import { useEffect, useState } from 'preact/hooks';
import { formatEventCount } from '#view/features/backup/backup-messages.ts';
import { useServices } from '#device/services/services.ts';
import type { SyncService } from '#optional/sync/services/sync-service.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { SaveSyncCodeButtons } from './save-code-buttons.tsx';
import { describeSyncFailure } from './sync-error-messages.ts';
import { ServerMessage } from './server-message.tsx';
import { useSync } from './use-sync.ts';

/** Shown in every dialog that makes this device forget its sync code. Offers to sync first and to save the code. */
export function LeaveSyncWarning() {
  const sync = useSync();
  const { pairing, isCodeKept } = sync?.state.value ?? {};
  if (!sync || !pairing) return null;
  return (
    <>
      <UnsentChangesNotice sync={sync} pairing={pairing} />
      <Notice tone={isCodeKept ? 'plain' : 'bad'} actions={<SaveSyncCodeButtons pairing={pairing} />}>
        {isCodeKept
          ? 'You need your sync code to join this storage again.'
          : 'Save your sync code first. Unless another device has it, nothing else can decrypt what’s in your storage.'}
      </Notice>
    </>
  );
}

/** Says how many of this device's changes haven't been uploaded, and offers to sync them. */
function UnsentChangesNotice({ sync, pairing }: { readonly sync: SyncService; readonly pairing: Pairing }) {
  const { progress } = useServices();
  const { isRunning, failed: lastFailure } = sync.state.value;
  // `null` until the first count has finished, and 'unknown' if counting failed.
  const [unsentCount, setUnsentCount] = useState<number | 'unknown' | null>(null);
  const [hasRequestedSync, setRequestedSync] = useState(false);
  const refreshUnsentCount = async () => {
    const result = await sync.countUnsent();
    const count = result.ok ? result.value : 'unknown';
    setUnsentCount(count);
    return count;
  };
  useEffect(() => {
    void refreshUnsentCount();
    return progress.subscribe(() => void refreshUnsentCount());
  }, [isRunning]);
  const syncFirst = async () => {
    setRequestedSync(true);
    await sync.syncNow();
    const failure = sync.state.value.failed;
    const message = describeUnsentChanges(await refreshUnsentCount(), failure !== undefined);
    announce(failure ? `${describeSyncFailure(failure, pairing.access)} ${message}` : message);
  };
  const isFullySynced = unsentCount === 0 && !lastFailure;
  const idleLabel = isFullySynced ? 'Sync again' : 'Sync first';
  const resultTone = isFullySynced ? 'good' : 'bad';
  // The button stays once it's been used, so that it keeps focus and nothing shifts under the learner's finger.
  const button = (hasRequestedSync || (unsentCount !== null && !isFullySynced)) && (
    <Button isDisabled={isRunning} onClick={() => void syncFirst()}>
      {isRunning ? 'Syncing…' : idleLabel}
    </Button>
  );
  return (
    <Notice tone={unsentCount === null ? 'plain' : resultTone} actions={button || undefined}>
      {unsentCount === null
        ? 'Counting unsynced changes…'
        : describeUnsentChanges(unsentCount, lastFailure !== undefined)}
      {hasRequestedSync && lastFailure && !isRunning && (
        <>
          {` ${describeSyncFailure(lastFailure, pairing.access)}`}
          <ServerMessage problem={lastFailure.problem} />
        </>
      )}
    </Notice>
  );
}

function describeUnsentChanges(unsentCount: number | 'unknown', hasFailed: boolean): string {
  if (unsentCount === 'unknown') return 'Quorum can’t tell whether everything on this device has reached your storage.';
  if (unsentCount > 0) {
    return `${formatEventCount(unsentCount)} on this device ${unsentCount === 1 ? 'hasn’t' : 'haven’t'} reached your storage.`;
  }
  return hasFailed
    ? 'Everything was sent, but the last sync failed, so Quorum can’t tell whether your storage still has it.'
    : 'Everything on this device has reached your storage.';
}
