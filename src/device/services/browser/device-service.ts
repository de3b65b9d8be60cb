import type { ReadonlySignal } from '@preact/signals';
import type { FirstPaint } from './first-paint.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';

export interface StorageState {
  /** Whether the browser has agreed never to evict the app's storage. */
  readonly isPersisted: boolean;
  /** `null` if the browser doesn't report it. */
  readonly usedBytes: number | null;
  readonly quotaBytes: number | null;
}

/** Records the log's device ID outside the database, to detect when the browser has deleted the database. */
export interface LogLossDetector {
  /** Compares the log in the database that was just opened with the log that this device had before. */
  readonly compareLog: (log: StoreSummary) => void;
  /**
   * Accepts the log that's now in the database, because the learner has restored the old log or chosen to continue
   * without it. Pass `log` after a merge, which may have changed the device ID. It defaults to the log that was last
   * passed to `compareLog`.
   */
  readonly acceptLog: (log?: StoreSummary) => void;
  /** Forgets the log, because the learner has deleted everything on purpose. */
  readonly forgetLog: () => void | Promise<void>;
}

/**
 * The device features that the app uses: installation, storage, files, and a copy of the settings for the first paint.
 */
export interface DeviceService extends Pick<LogLossDetector, 'acceptLog' | 'forgetLog'> {
  /** True if the browser has wiped its storage, so the log isn't the one that this device had before. */
  readonly wasStorageWiped: ReadonlySignal<boolean>;
  /**
   * How the app can be installed: through the browser's `prompt`, by following instructions on `ios` or in `safari` on
   * a Mac, or at best from the browser's menu (`unavailable`). `installed` means that it already is, and `needsHttps`
   * means that the page was served over plain HTTP.
   */
  readonly install: ReadonlySignal<'prompt' | 'ios' | 'safari' | 'unavailable' | 'installed' | 'needsHttps'>;
  readonly promptInstall: () => Promise<void>;
  readonly storage: () => Promise<StorageState>;
  /** Asks the browser never to evict the app's storage. Resolves with true if it agrees. */
  readonly persist: () => Promise<boolean>;
  /**
   * Whether the host now serves a different version of the app from the one that's running. False if it doesn't
   * respond.
   */
  readonly isVersionReplaced: () => Promise<boolean>;
  /** Starts a download, which may save nothing in the installed app on iOS. Use `saveFile` for a backup or an export. */
  readonly downloadFile: (name: string, type: string, content: string | Blob) => void;
  /**
   * Returns the file that another app shared with this one, if that's why the app was opened. Only the first call
   * returns it.
   */
  readonly takeReceivedFile: () => Promise<File | null>;
  /**
   * Saves what the next first paint needs: the page's appearance, whether single-key shortcuts are enabled, and whether
   * anyone has studied on this device before.
   */
  readonly saveFirstPaint: (change: FirstPaint) => void;
}
