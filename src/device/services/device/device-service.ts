import type { ReadonlySignal } from '@preact/signals';
import type { FirstPaint } from './first-paint.ts';
import type { StoreSummary } from '#device/services/study/progress-service.ts';

export interface StorageState {
  readonly isPersisted: boolean;
  /** Bytes, or `null` if the browser does not say. */
  readonly usedBytes: number | null;
  readonly quotaBytes: number | null;
}

/** Remembers this device's log outside the database, to notice when the browser has deleted the database. */
export interface LogLossDetector {
  /** Compares the log in the database that was just opened with the log that this device had before. */
  readonly compareLog: (log: StoreSummary) => void;
  /**
   * Accepts the log that is in the database now, because the learner has restored the old log or goes on without it.
   * Pass `log` after a merge, which may have changed the device id. Otherwise, this accepts the log that `compareLog`
   * was called with last.
   */
  readonly acceptLog: (log?: StoreSummary) => void;
  /** Forgets the log, because the learner has deleted everything on purpose. */
  readonly forgetLog: () => void;
}

/**
 * What the app needs from the device: installing, storage, files, and a copy of the settings for the first
 * paint.
 */
export interface DeviceService extends Pick<LogLossDetector, 'acceptLog' | 'forgetLog'> {
  /** True if the browser has emptied its storage, so that the log is not the one that this device had before. */
  readonly wasEmptied: ReadonlySignal<boolean>;
  /**
   * How the app can be installed: with the browser's prompt, by following instructions on iOS or in Safari on a Mac, or
   * at most from its menu. `installed` means that this has already happened, and `needsHttps` that the page came over plain HTTP.
   */
  readonly install: ReadonlySignal<'prompt' | 'ios' | 'safari' | 'unavailable' | 'installed' | 'needsHttps'>;
  readonly promptInstall: () => Promise<void>;
  readonly storage: () => Promise<StorageState>;
  /** Asks the browser never to delete the storage on its own. Resolves with true if it agrees. */
  readonly persist: () => Promise<boolean>;
  /** Whether the host now has another version of the app than this device runs. False if the host does not answer. */
  readonly isVersionReplaced: () => Promise<boolean>;
  /** Starts a download, which may save nothing in the installed app on iOS. Use `saveFile` for a backup or an export. */
  readonly downloadFile: (name: string, type: string, content: string | Blob) => void;
  /**
   * The file that another app has shared with this one, if the system opened the app for that. Only the first call
   * returns it.
   */
  readonly takeReceivedFile: () => Promise<File | null>;
  /**
   * Saves what the next first paint needs: the look of the page, whether single-key shortcuts work, and whether
   * somebody has studied here before.
   */
  readonly saveFirstPaint: (first: FirstPaint) => void;
}
