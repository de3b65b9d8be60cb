import { useEffect, useState } from 'preact/hooks';
import { formatEventCount } from '#view/features/backup/backup-messages.ts';
import { useServices } from '#device/services/services.ts';
import type { Pairing, SyncService } from '#device/services/sync/sync-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { SaveSyncCodeButtons } from './save-code-buttons.tsx';
import { describeSyncFailure } from './sync-error-messages.ts';
import { ServerMessage } from './server-message.tsx';
import { useSync } from './use-sync.ts';

/** For every dialog that makes this device forget its code. It offers to send what is unsent, and to keep the code. */
export function LeaveSyncWarning() {
  const sync = useSync();
  const { pairing, isCodeKept } = sync?.state.value ?? {};
  if (!sync || !pairing) return null;
  return (
    <>
      <Unsent sync={sync} pairing={pairing} />
      <Notice tone={isCodeKept ? 'plain' : 'bad'} actions={<SaveSyncCodeButtons pairing={pairing} />}>
        {isCodeKept
          ? 'You need your sync code to join this storage again.'
          : 'Save your sync code first. Unless another device has it, nothing else can decrypt what’s in your storage.'}
      </Notice>
    </>
  );
}

function Unsent({ sync, pairing }: { readonly sync: SyncService; readonly pairing: Pairing }) {
  const { progress } = useServices();
  const { isRunning, failed } = sync.state.value;
  const [unsent, setUnsent] = useState<number | 'unknown' | null>(null);
  const [isAsked, setAsked] = useState(false);
  const count = async () => {
    const counted = await sync.countUnsent();
    const found = counted.ok ? counted.value : 'unknown';
    setUnsent(found);
    return found;
  };
  useEffect(() => {
    void count();
    return progress.subscribe(() => void count());
  }, [isRunning]);
  const syncFirst = async () => {
    setAsked(true);
    await sync.syncNow();
    const failure = sync.state.value.failed;
    const words = unsentWords(await count(), failure !== undefined);
    announce(failure ? `${describeSyncFailure(failure, pairing.access)} ${words}` : words);
  };
  const isSafe = unsent === 0 && !failed;
  const idleLabel = isSafe ? 'Sync again' : 'Sync first';
  const countedTone = isSafe ? 'good' : 'bad';
  // The button stays once it has been used, so that it keeps the focus and nothing moves under the finger.
  const button = (isAsked || (unsent !== null && !isSafe)) && (
    <Button isDisabled={isRunning} onClick={() => void syncFirst()}>
      {isRunning ? 'Syncing…' : idleLabel}
    </Button>
  );
  return (
    <Notice tone={unsent === null ? 'plain' : countedTone} actions={button || undefined}>
      {unsent === null ? 'Counting unsynced changes…' : unsentWords(unsent, failed !== undefined)}
      {isAsked && failed && !isRunning && (
        <>
          {` ${describeSyncFailure(failed, pairing.access)}`}
          <ServerMessage problem={failed.problem} />
        </>
      )}
    </Notice>
  );
}

function unsentWords(unsent: number | 'unknown', hasFailed: boolean): string {
  if (unsent === 'unknown') return 'Quorum can’t tell whether everything on this device has reached your storage.';
  if (unsent > 0) {
    return `${formatEventCount(unsent)} on this device ${unsent === 1 ? 'hasn’t' : 'haven’t'} reached your storage.`;
  }
  return hasFailed
    ? 'Everything was sent, but the last sync failed, so Quorum can’t tell whether your storage still has it.'
    : 'Everything on this device has reached your storage.';
}
