/** Carries out "Delete everything", and builds the message that reports the result. */
import { failed, ok, type Result } from '#base/result.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { clearInterruption, waitForRunningWork } from '#device/services/backup/interruptions.ts';
import { withOtherPagesStopped } from '#device/services/browser/deletion-marker.ts';
import { trimSharedLog } from '#device/services/browser/trim-shared-log.ts';
import { clearWebStorage } from '#device/services/browser/web-storage.ts';
import type { Services } from '#device/services/services.ts';
import { deleteLegacyLabConfigs } from '#device/services/study/legacy-texts.ts';
import { runInterruptibleAction, isInterrupted } from '#device/page-freeze/interruptible.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

type DeletionError = StorageError | { readonly kind: 'partly-deleted' };

const DELETED_MESSAGE = 'Everything has been deleted from this device.';
const SYNC_OFF_NOTE = ' Sync is off here, and whatever was synced remains in your storage and on your other devices.';
const PARTLY_DELETED_MESSAGE =
  'Your progress has been deleted, but some images or automatic copies are still here. Try again.';
const INTERRUPTED_MESSAGE =
  'The deletion was interrupted when you left the page, so your data may still be here. If you still want it deleted, try again.';

/** Deletes all of this course's data from the device, including the snapshots and the images. */
export async function deleteEverything(services: Services): Promise<CommandOutcome> {
  const wasSyncing = services.sync.isOn();
  const result = await withOtherPagesStopped(() => runInterruptibleAction(() => runDeletionSteps(services)));
  const syncNote = wasSyncing && !services.sync.isOn() ? SYNC_OFF_NOTE : '';
  if (result.ok) return { isSuccess: true, message: DELETED_MESSAGE + syncNote };
  const { error } = result;
  if (error.kind === 'interrupted') return { isSuccess: false, message: INTERRUPTED_MESSAGE + syncNote };
  if (error.kind === 'partly-deleted') return { isSuccess: false, message: PARTLY_DELETED_MESSAGE + syncNote };
  return { isSuccess: false, message: describeBackupError(error) + syncNote };
}

/**
 * Deletes the learner's data. If the page is frozen midway, only the databases reject further writes, so
 * `isInterrupted` is checked before each step that deletes anything else.
 */
async function runDeletionSteps(services: Services): Promise<Result<null, DeletionError>> {
  const { progress, content, images, device, snapshots, sync } = services;
  const syncService = sync.isOn() ? await sync.open() : undefined;
  if (isInterrupted()) return failed({ kind: 'interrupted' });
  // Disconnect first, or the next sync would bring everything back.
  await syncService?.disconnect();
  // An import or a restore that another tab has already started could otherwise land after the deletion.
  await waitForRunningWork();
  // Tell the data-loss detector that the log is about to be deleted on purpose.
  device.forgetLog();
  const result = await progress.deleteEverything();
  if (!result.ok) return result;
  // If the page was frozen during the deletion, the journal may now contain newer answers, so leave it alone.
  if (isInterrupted()) return failed({ kind: 'interrupted' });
  clearDataOutsideLog(device);
  await deleteLegacyLabConfigs();
  // The images and the snapshots go after the log, so that a failure never leaves cards without their images.
  const imageSizes = await images.sizes();
  const imageRemoval = imageSizes.ok ? await images.remove([...imageSizes.value.keys()]) : imageSizes;
  const areSnapshotsGone = !isInterrupted() && (await snapshots.removeAll());
  const isSharedLogTrimmed = !isInterrupted() && (await trimSharedLog(content));
  if (isInterrupted()) return failed({ kind: 'interrupted' });
  await clearInterruption();
  return imageRemoval.ok && areSnapshotsGone && isSharedLogTrimmed ? ok(null) : failed({ kind: 'partly-deleted' });
}

function clearDataOutsideLog(device: Services['device']): void {
  clearWebStorage('localStorage');
  clearWebStorage('sessionStorage');
  // The settings are deleted too, so this page goes back to the defaults, and the next one is the first-visit page.
  device.saveFirstPaint({ ...defaultSettings, isReturning: false });
  shortcutsEnabled.value = true;
}
