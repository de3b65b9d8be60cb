import { useState } from 'preact/hooks';
import { ok } from '#base/result.ts';
import { formatEventCount } from '#view/features/backup/backup-messages.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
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
  const { isRunning, failed: lastFailure } = sync.state.value;
  const [hasRequestedSync, setRequestedSync] = useState(false);
  // A failed count replaces the last one, because an outdated 0 would tell the learner that it's safe to leave.
  const countUnsent = async (): Promise<number | 'unknown'> => {
    const result = await sync.countUnsent();
    return result.ok ? result.value : 'unknown';
  };
  const { value: unsentCount = null } = useProgress(async () => ok(await countUnsent()), { rereadOn: [isRunning] });
  const syncFirst = async () => {
    setRequestedSync(true);
    await sync.syncNow();
    const failure = sync.state.value.failed;
    const message = describeUnsentChanges(await countUnsent(), failure !== undefined);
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
