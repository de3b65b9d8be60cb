import type { VNode } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import type { SyncProblem, SyncService } from '#optional/sync/services/sync-service.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import { useConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { getSharedOriginWarning } from './shared-origin.ts';
import { describeSyncProblem } from './sync-error-messages.ts';

export interface SyncConnectProps {
  readonly sync: SyncService;
  readonly onConnected: () => void;
}

interface SyncConnectState {
  readonly isBusy: boolean;
  /** Why the last attempt failed, and the pairing that it tried. It's `null` unless the latest attempt has failed. */
  readonly failure: (CommandOutcome & { readonly problem: SyncProblem; readonly pairing: Pairing }) | null;
  /**
   * Tests the pairing (the storage's URL and credentials, plus the encryption key), and turns sync on if it works.
   * `isCodeKept` is true if the learner already has the sync code saved. `hasWorked` is true if any device has synced
   * with this storage before. If other sites could read the pairing, the learner is asked first.
   */
  readonly connect: (
    pairing: Pairing,
    options: { readonly isCodeKept: boolean; readonly hasWorked: boolean },
  ) => Promise<void>;
  /** The dialog in which `connect` asks. */
  readonly confirmDialog: VNode | null;
  /** Call this when the failure no longer describes what's in the form. */
  readonly clearFailure: () => void;
}

/** Returns the state of a sync form's connection test, and the function that runs the test. */
export function useSyncConnect({ sync, onConnected }: SyncConnectProps): SyncConnectState {
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<SyncConnectState['failure']>(null);
  const [confirmDialog, askToConfirm] = useConfirmDialog();
  const [isOriginTrusted, setOriginTrusted] = useState(false);
  const [formLifetime] = useState(() => new AbortController());
  useLayoutEffect(() => () => formLifetime.abort(), []);
  const testAndSave: SyncConnectState['connect'] = async (pairing, { isCodeKept, hasWorked }) => {
    setBusy(true);
    setFailure(null);
    announce('Testing the connection.');
    // Closing the form cancels a change of storage. Turning sync on continues, because leaving the page doesn't mean
    // that the learner has changed their mind.
    const abortSignal = sync.state.value.pairing === null ? undefined : formLifetime.signal;
    const result = await sync.connect(pairing, isCodeKept, abortSignal).finally(() => setBusy(false));
    if (result.ok) return onConnected();
    setFailure({
      isSuccess: false,
      message: describeSyncProblem(result.error, pairing.access, hasWorked),
      problem: result.error,
      pairing,
    });
  };
  const connect: SyncConnectState['connect'] = async (pairing, options) => {
    if (isBusy) return;
    const warning = getSharedOriginWarning();
    if (warning === null || isOriginTrusted) return testAndSave(pairing, options);
    askToConfirm({
      title: 'Trust the other sites here?',
      text: `${warning} If you aren’t sure, cancel and use a backup to move your progress.`,
      action: 'I trust them',
      onConfirm: () => {
        setOriginTrusted(true);
        void testAndSave(pairing, options);
      },
    });
  };
  return { isBusy, failure, connect, confirmDialog, clearFailure: () => setFailure(null) };
}
