import { useState } from 'preact/hooks';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import type { SyncProblem, SyncService } from '#optional/sync/services/sync-service.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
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
   * with this storage before.
   */
  readonly connect: (
    pairing: Pairing,
    options: { readonly isCodeKept: boolean; readonly hasWorked: boolean },
  ) => Promise<void>;
  /** Call this when the failure no longer describes what's in the form. */
  readonly clearFailure: () => void;
}

/** Returns the state of a sync form's connection test, and the function that runs the test. */
export function useSyncConnect({ sync, onConnected }: SyncConnectProps): SyncConnectState {
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<SyncConnectState['failure']>(null);
  const connect: SyncConnectState['connect'] = async (pairing, { isCodeKept, hasWorked }) => {
    if (isBusy) return;
    setBusy(true);
    setFailure(null);
    announce('Testing the connection.');
    const result = await sync.connect(pairing, isCodeKept).finally(() => setBusy(false));
    if (result.ok) return onConnected();
    setFailure({
      isSuccess: false,
      message: describeSyncProblem(result.error, pairing.access, hasWorked),
      problem: result.error,
      pairing,
    });
  };
  return { isBusy, failure, connect, clearFailure: () => setFailure(null) };
}
