/** The inputs and results of a sync. */
import type { Result } from '#base/result.ts';
import type { CourseIdentity, CourseName } from '#study/progress/log/course-identity.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { TooManyEventsError } from '#study/progress/log/log-limits.ts';
import type { ImageStore } from '#device/storage/images/image-store.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import type { SyncNetwork } from './http.ts';
import type { Remote, RemoteError } from './remote.ts';
import type { SyncKey, UnsealError } from './sealing.ts';

/**
 * What this device knows about one version of a file on the remote. The file is either a log file, which contains
 * events, or a bundle, which contains images.
 */
export interface KnownFile {
  readonly name: string;
  /** `null` until an upload is confirmed with a version, so that the file is downloaded again before we rely on it. */
  readonly version: string | null;
  /** Space-separated IDs: a log file's events, which are all in the local log, or a bundle's images. */
  readonly ids: string;
  /** How many IDs at the end of `ids` belong to an unconfirmed upload. */
  readonly unconfirmed?: number;
  /** The file's text, if this device can still append to it. */
  readonly openText?: string;
  /** True if this device wrote this version of a bundle, which allows it to add to the bundle. */
  readonly isWrittenHere?: boolean;
  /**
   * Only set on the `UPLOAD_LIMIT_ENTRY_NAME` entry. `at` is the start time of the sync whose upload was rejected as
   * too large, in UTC ms. `isRepeated` is true if a recent sync had been rejected too.
   */
  readonly refusal?: { readonly at: number; readonly isRepeated: boolean };
  /** Why the file couldn't be read in full. `partly` means that some lines aren't valid events for this version. */
  readonly trouble?: UnsealError | 'partly';
}

/** This is only a cache. If it's lost, every file is downloaded again. */
export interface KnownFiles {
  /** Returns the cached files. If they were cached for a different `scope`, clears them and returns none. */
  readonly load: (scope: string) => Promise<Result<readonly KnownFile[], StorageError>>;
  /** Removes the entries in `namesToRemove`, then saves `filesToPut`. */
  readonly update: (
    filesToPut: readonly KnownFile[],
    namesToRemove?: readonly string[],
  ) => Promise<Result<void, StorageError>>;
}

export interface SyncedLog extends Pick<ProgressStore, 'summary' | 'row' | 'rows' | 'merge'> {
  /** Returns the matching events, in any order. It may stop early once it has at least `targetCount` of them. */
  readonly find: (
    isMatch: (event: LogEvent) => boolean,
    targetCount: number,
  ) => Promise<Result<readonly LogEvent[], StorageError>>;
}

export interface SyncProgress {
  readonly step: 'download' | 'merge' | 'upload' | 'images';
  /** The progress of this step, from 0 to 1. */
  readonly fraction: number;
  /**
   * Only set in the `images` step, once the log is synced. It's the report to save if the rest of the sync is
   * abandoned.
   */
  readonly partialReport?: SyncReport;
}

export interface SyncDependencies {
  readonly course: CourseIdentity;
  readonly log: SyncedLog;
  readonly knownFiles: KnownFiles;
  readonly images: ImageStore;
  /** Like `knownFiles`, but for image bundles, so `ids` are image IDs. */
  readonly knownBundles: KnownFiles;
  readonly remote: Remote;
  /** The remote's URL. */
  readonly address: string;
  readonly key: SyncKey;
  readonly network: Pick<SyncNetwork, 'wait' | 'random'>;
  readonly onProgress: (progress: SyncProgress) => void;
}

export interface ImageSyncReport {
  /** `received` and `sent` are numbers of images. */
  readonly received: number;
  readonly sent: number;
  /** The number of this device's images that aren't on the remote yet. */
  readonly unsent: number;
  /** True if this sync only transferred some of the bundles, so another should follow immediately. */
  readonly hasMore: boolean;
  /** Images on cards that the remote has rejected as too large in two syncs. They also count as unsent. */
  readonly tooLarge?: readonly TooLargeImage[];
}

export interface TooLargeImage {
  readonly id: string;
  readonly bytes: number;
}

export interface SyncReport {
  /** `received` and `sent` are numbers of events. */
  readonly received: number;
  readonly sent: number;
  /** The number of the log's events that are known to be on the remote. */
  readonly stored: number;
  /** Absent if neither the device nor the remote has any images. */
  readonly images?: ImageSyncReport;
  /** The files that were partly or completely unreadable. Everything else was synced. */
  readonly troubles: readonly {
    readonly name: string;
    readonly trouble: NonNullable<KnownFile['trouble']> | 'other-key';
  }[];
}

export type SyncError =
  | RemoteError
  /** The remote has Quorum files, but none for this key. */
  | { readonly kind: 'wrong-key' }
  /** The remote belongs to another course. `otherCourse` is `null` if the remote doesn't name it. */
  | { readonly kind: 'other-course'; readonly otherCourse: CourseName | null; readonly course: CourseName }
  /** The cards use more images than a device can store. */
  | { readonly kind: 'too-many-images' }
  | TooManyEventsError
  /** This device's own storage failed. `fault` can't be renamed, because it's stored in the sync status. */
  | { readonly kind: 'device'; readonly fault: StorageError };

export const toDeviceSyncError = (error: StorageError): SyncError => ({ kind: 'device', fault: error });

export const getKnownFileIds = ({ ids }: KnownFile): readonly string[] => (ids === '' ? [] : ids.split(' '));
