import { useState } from 'preact/hooks';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import type { Pairing, SyncProblem, SyncService } from '#device/services/sync/sync-service.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { describeSyncProblem } from '#view/features/sync/sync-error-messages.ts';

export interface SyncConnectProps {
  readonly sync: SyncService;
  readonly onConnected: () => void;
}

interface Connecting {
  readonly isBusy: boolean;
  /** Why the last attempt has failed. */
  readonly failure: (CommandOutcome & { readonly problem: SyncProblem; readonly pairing: Pairing }) | null;
  readonly connect: (
    pairing: Pairing,
    known: { readonly isCodeKept: boolean; readonly hasWorked: boolean },
  ) => Promise<void>;
}

/** Tests a connection for a form, and switches sync on if it works. */
export function useSyncConnect({ sync, onConnected }: SyncConnectProps): Connecting {
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Connecting['failure']>(null);
  const connect: Connecting['connect'] = async (pairing, { isCodeKept, hasWorked }) => {
    if (isBusy) return;
    setBusy(true);
    setFailure(null);
    announce('Testing the connection.');
    const connected = await sync.connect(pairing, isCodeKept).finally(() => setBusy(false));
    if (connected.ok) return onConnected();
    setFailure({
      isGood: false,
      words: describeSyncProblem(connected.error, pairing.access, hasWorked),
      problem: connected.error,
      pairing,
    });
  };
  return { isBusy, failure, connect };
}
