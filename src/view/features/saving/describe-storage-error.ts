import type { StorageError } from '#device/storage/progress-store.ts';

/** Says why progress could not be saved or read, and what the learner can do about it. */
export function describeStorageError(error: StorageError): string {
  switch (error.kind) {
    case 'blocked':
      return 'The browser is taking too long to open your progress. Close any other Quorum tabs and try again. If that doesn’t help, restart the browser.';
    case 'newer':
      return 'Your progress was written by a newer version of Quorum. Reload to get that version. Any unsaved answers will then be saved. If this site no longer has that version, you can still save a backup.';
    case 'quota':
      return 'This device is out of space, so your last answer hasn’t been saved yet. Free up some space, then try again.';
    case 'update-needs-space':
      return 'This device is out of space, so Quorum can’t finish updating. Your progress is still here, and you can save a backup. Free up some space, then try again.';
    case 'denied':
      return 'This browser can’t save progress, because this is a private window or storage is disabled. You can read and answer, but your answers will be lost when the window closes.';
    case 'lost':
      return 'The connection to this device’s storage was lost, so your last answer hasn’t been saved yet. Try again.';
    case 'interrupted':
      return 'This was interrupted when you left the page, so it may not have finished. If you still want it, try again.';
    case 'unknown':
      return `Couldn’t save: ${error.message}. Try again.`;
  }
}
