import type { ReadonlySignal } from '@preact/signals';
import type { Result } from '#base/result.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/** The part of sync that the rest of the app uses. The sync screens use the full `SyncService`. */
export interface SyncControls {
  readonly state: ReadonlySignal<{
    /** The last successful sync's report. It's replaced with a new object after each successful sync. */
    readonly worked?: object;
    /** Present if the last sync failed. `since` is when the failures began, in UTC ms. Being offline doesn't begin them. */
    readonly failed?: { readonly since?: number | undefined };
  }>;
  /** Aborts this tab's sync, and runs `work` while no tab can sync. Sync then resumes, unless its code has gone. */
  readonly pause: <Value>(work: () => Promise<Value>) => Promise<Value>;
  /**
   * Like `ProgressStore.takeBack`, which undoes a merge, but fails if any of the events may already have been uploaded.
   */
  readonly takeBack: (
    addedIds: readonly string[],
  ) => Promise<Result<void, StorageError | { readonly kind: 'uploaded' }>>;
}

/** A lightweight handle on sync, so that learners who don't use sync never load its code. */
export interface LazySync {
  readonly isOn: () => boolean;
  readonly open: () => Promise<SyncControls>;
}
