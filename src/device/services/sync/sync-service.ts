import type { ReadonlySignal } from '@preact/signals';
import type { Result } from '#base/result.ts';
import type { SyncControls } from '#device/services/lazy-sync.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Pairing } from '#device/sync/pairing.ts';
import type { SyncError, SyncProgress, SyncReport } from '#device/sync/sync-types.ts';

export type { Pairing, RemoteAccess } from '#device/sync/pairing.ts';
export type { TooLargeImage } from '#device/sync/sync-types.ts';

/** `no-worker` means that the program that syncs could not be loaded, or has crashed. */
export type SyncProblem = SyncError | { readonly kind: 'no-worker' };

export interface SyncFailure {
  readonly problem: SyncProblem;
  readonly at: number;
  /** When the first of the syncs that have failed in a row did so. Being offline does not begin such a row. */
  readonly since?: number | undefined;
  /** Whether it confirms a problem of the same kind in the sync before it. Earlier releases did not note this. */
  readonly isRepeated?: boolean;
}

/** How sync has gone on this device. It holds no secret, and all tabs share it. */
export interface SyncStatus {
  /** When the last sync that worked has ended, in UTC ms, with its report and the version of the app that ran it. */
  readonly worked?: SyncReport & { readonly at: number; readonly build: string };
  /** Why the last sync has failed, and when. It is missing if that sync has worked. */
  readonly failed?: SyncFailure;
  /** Whether the learner has said that the code is in a safe place. */
  readonly isCodeKept?: boolean;
}

export interface SyncState extends SyncStatus {
  /** `null` while sync is off. */
  readonly pairing: Pairing | null;
  readonly isRunning: boolean;
  readonly progress: SyncProgress | null;
}

export interface SyncService extends SyncControls {
  readonly state: ReadonlySignal<SyncState>;
  /** Tests the connection. If it works, switches sync on and starts the first one, and otherwise changes nothing. */
  readonly connect: (pairing: Pairing, isCodeKept: boolean) => Promise<Result<void, SyncProblem>>;
  /** The learner asks for a sync. */
  readonly syncNow: () => Promise<void>;
  /** Syncs if the log has events that the storage lacks. */
  readonly syncChanges: () => Promise<void>;
  /** How many events and images the storage is not known to hold. */
  readonly countUnsent: () => Promise<Result<number, StorageError>>;
  readonly confirmCodeKept: () => void;
}
