import type { ReadonlySignal } from '@preact/signals';
import type { Result } from '#base/result.ts';
import type { SyncControls } from '#device/services/lazy-sync.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import type { SyncError, SyncProgress, SyncReport } from '#optional/sync/worker/sync-types.ts';

/** `no-worker` means that the sync worker failed to load, crashed or was aborted. */
export type SyncProblem = SyncError | { readonly kind: 'no-worker' };

export interface SyncFailure {
  readonly problem: SyncProblem;
  /** When the sync failed, in UTC ms. */
  readonly at: number;
  /** When this series of consecutive failures began, in UTC ms. Being offline doesn't start a series. */
  readonly since?: number | undefined;
  /** True if this failure confirms one of the same kind in the previous sync. */
  readonly isRepeated?: boolean;
}

/** The outcome of recent syncs on this device. It contains no secrets, and is shared by all tabs. */
export interface SyncStatus {
  /** The last successful sync's report, with its end time in UTC ms and the build of the app that ran it. */
  readonly worked?: SyncReport & { readonly at: number; readonly build: string };
  /** Why and when the last sync failed. Absent if it succeeded. */
  readonly failed?: SyncFailure;
  /** True once the learner has confirmed that they've saved the sync code somewhere safe. */
  readonly isCodeKept?: boolean;
}

export interface SyncState extends SyncStatus {
  /** The remote's location and credentials, and the encryption key. `null` while sync is off. */
  readonly pairing: Pairing | null;
  readonly isRunning: boolean;
  readonly progress: SyncProgress | null;
}

export interface SyncService extends SyncControls {
  readonly state: ReadonlySignal<SyncState>;
  /**
   * Tests the connection. If it works, turns sync on and starts the first sync. If it fails or `abortSignal` aborts,
   * nothing changes on this device.
   */
  readonly connect: (
    pairing: Pairing,
    isCodeKept: boolean,
    abortSignal?: AbortSignal,
  ) => Promise<Result<void, SyncProblem>>;
  /**
   * Forgets the token and the key, and resolves once no tab is syncing. The log and the remote storage are left intact.
   */
  readonly disconnect: () => Promise<void>;
  /** Runs a manual sync, at the learner's request. */
  readonly syncNow: () => Promise<void>;
  /** Syncs if the log has events that the remote doesn't. */
  readonly syncChanges: () => Promise<void>;
  /** Counts the events and images that aren't known to be on the remote. */
  readonly countUnsent: () => Promise<Result<number, StorageError>>;
  readonly confirmCodeSaved: () => void;
}
