/** What one sync works with, and what comes of it. */
import type { Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { TooManyEventsError } from '#study/progress/log/log-limits.ts';
import type { ImageStore } from '#device/storage/image-store.ts';
import type { MergeError, ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import type { SyncNetwork } from './http.ts';
import type { Remote, RemoteError } from './remote.ts';
import type { SyncKey, UnsealError } from './sealing.ts';

/** What this device knows about one version of a file in the storage. */
export interface KnownFile {
  readonly name: string;
  /** `null` while an upload has not been confirmed, so the file is read again before we rely on it. */
  readonly version: string | null;
  /** The ids of its events, separated by spaces. The log has all of them. */
  readonly ids: string;
  /** How many of the last ids belong to an upload that has not been confirmed. */
  readonly unconfirmed?: number;
  /** The text of the file, if this device may still add to it. */
  readonly openText?: string;
  /** Whether this device has written this version of a bundle, which allows it to add to the bundle. */
  readonly isWrittenHere?: boolean;
  /** Only in the note of a refused upload: when that was, and whether an earlier sync was refused too. */
  readonly refusal?: { readonly at: number; readonly isRepeated: boolean };
  /** `partly` means that some lines are no valid events for this version of the app. */
  readonly trouble?: UnsealError | 'partly';
}

/** It is only a cache: without it, every file is downloaded once more. */
export interface KnownFiles {
  /** Returns the files. If they were noted for another `scope`, it forgets them and returns none. */
  readonly load: (scope: string) => Promise<Result<readonly KnownFile[], StorageError>>;
  readonly change: (put: readonly KnownFile[], forget?: readonly string[]) => Promise<Result<void, StorageError>>;
}

export interface SyncedLog extends Pick<ProgressStore, 'summary' | 'row' | 'rows'> {
  /** Like `merge` of the store, except that some of the events may have been added when the device's storage fails. */
  readonly merge: (
    events: readonly LogEvent[],
    onProgress?: (fraction: number) => void,
  ) => Promise<Result<{ readonly added: number }, MergeError>>;
  /** The wanted events, in any order. It may stop looking when it has found `enough`, and looks at new events first. */
  readonly find: (
    isWanted: (event: LogEvent) => boolean,
    enough: number,
  ) => Promise<Result<readonly LogEvent[], StorageError>>;
}

export interface SyncProgress {
  readonly step: 'download' | 'merge' | 'upload' | 'images';
  /** Of this step, from 0 to 1. */
  readonly fraction: number;
  /** Only in the step `images`, when the log is synced: the report to keep if the rest of this sync is given up. */
  readonly soFar?: SyncReport;
}

export interface SyncDependencies {
  readonly log: SyncedLog;
  readonly knownFiles: KnownFiles;
  readonly images: ImageStore;
  /** The same for the bundles, whose `ids` are those of images. */
  readonly knownBundles: KnownFiles;
  readonly remote: Remote;
  /** The address of the storage. */
  readonly address: string;
  readonly key: SyncKey;
  readonly network: Pick<SyncNetwork, 'wait' | 'random'>;
  readonly onProgress: (progress: SyncProgress) => void;
}

export interface ImageSyncReport {
  readonly received: number;
  readonly sent: number;
  /** How many images of this device the storage still lacks. */
  readonly unsent: number;
  /** Whether another sync should follow at once, because this one has transferred only a part. */
  readonly hasMore: boolean;
  /** The images on cards that the storage has refused for their size in two syncs. They count as unsent too. */
  readonly tooLarge?: readonly TooLargeImage[];
}

export interface TooLargeImage {
  readonly id: string;
  readonly bytes: number;
}

export interface SyncReport {
  readonly received: number;
  readonly sent: number;
  /** How many events of the log the storage is known to hold. */
  readonly stored: number;
  /** Missing if neither the device nor the storage has any. */
  readonly images?: ImageSyncReport;
  /** The files that could not be read, or only in part. Everything else was synced. */
  readonly troubles: readonly {
    readonly name: string;
    readonly trouble: NonNullable<KnownFile['trouble']> | 'other-key';
  }[];
}

export type SyncError =
  | RemoteError
  /** The storage has files of Quorum, but none for this key. */
  | { readonly kind: 'wrong-key' }
  /** The cards name more images than one device keeps. */
  | { readonly kind: 'too-many-images' }
  | TooManyEventsError
  /** This device's own storage failed. */
  /** The status of sync is stored in this form, so the field keeps the name that it was released with. */
  | { readonly kind: 'device'; readonly fault: StorageError };

export const toDeviceSyncError = (error: StorageError): SyncError => ({ kind: 'device', fault: error });

export const getKnownFileIds = ({ ids }: KnownFile): readonly string[] => (ids === '' ? [] : ids.split(' '));
