import type { ReadonlySignal } from '@preact/signals';
import type { Result } from '#base/result.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/** What the rest of the app asks of sync. Its own screens know more, as a `SyncService`. */
export interface SyncControls {
  /** `worked` is replaced after each sync that has worked. */
  readonly state: ReadonlySignal<{ readonly worked?: object }>;
  /** Forgets the token and the key, and resolves when no tab is syncing any more. The log and the storage stay. */
  readonly disconnect: () => Promise<void>;
  /** Like `takeBack` of the store, but refuses once any of the events may have reached the storage. */
  readonly takeBack: (
    addedIds: readonly string[],
  ) => Promise<Result<void, StorageError | { readonly kind: 'uploaded' }>>;
}

/** All that a page knows of sync until it is used, so that nobody else loads its code. */
export interface LazySync {
  readonly isOn: () => boolean;
  readonly open: () => Promise<SyncControls>;
}
