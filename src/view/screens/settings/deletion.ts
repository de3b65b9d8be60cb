/** Carries out "Delete everything", and builds the message that reports the result. */
import { failed, ok, type Result } from '#base/result.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { clearInterruption } from '#device/services/backup/interruptions.ts';
import { removeAllDrafts } from '#device/services/device/drafts.ts';
import { writeWebStorage } from '#device/services/device/web-storage.ts';
import { removeAllVisits } from '#device/services/device/visits.ts';
import type { Services } from '#device/services/services.ts';
import { runInterruptibleAction, isInterrupted } from '#device/services/study/interruptible.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

/** `no-copy` means that the final snapshot couldn't be taken. */
type DeletionError = StorageError | { readonly kind: 'no-copy' };

const DELETED_MESSAGE = 'Everything has been deleted from this device.';
const SYNC_OFF_NOTE = ' Sync is off here, and whatever was synced remains in your storage and on your other devices.';
const SNAPSHOT_FAILED_MESSAGE =
  'Nothing was deleted, because this device couldn’t keep a last copy. Save a backup first, or delete the earlier copies as well.';
const INTERRUPTED_MESSAGE =
  'The deletion was interrupted when you left the page, so your data may still be here. If you still want it deleted, try again.';

/** Takes a final snapshot before deleting, unless the learner wants the snapshots deleted too. */
export async function deleteEverything(services: Services, shouldDeleteSnapshots: boolean): Promise<CommandOutcome> {
  const wasSyncing = services.sync.isOn();
  const result = await runInterruptibleAction(() => runDeletionSteps(services, shouldDeleteSnapshots));
  const syncNote = wasSyncing && !services.sync.isOn() ? SYNC_OFF_NOTE : '';
  if (result.ok) return { isSuccess: true, message: DELETED_MESSAGE + syncNote };
  const { error } = result;
  if (error.kind === 'interrupted') return { isSuccess: false, message: INTERRUPTED_MESSAGE + syncNote };
  return { isSuccess: false, message: error.kind === 'no-copy' ? SNAPSHOT_FAILED_MESSAGE : describeBackupError(error) };
}

/**
 * Deletes the learner's data. If the page is frozen midway, only the databases reject further writes, so
 * `isInterrupted` is checked before disconnecting sync, before removing the snapshots and before the final clean-up.
 */
async function runDeletionSteps(
  services: Services,
  shouldDeleteSnapshots: boolean,
): Promise<Result<null, DeletionError>> {
  const { progress, images, device, snapshots, sync } = services;
  if (!shouldDeleteSnapshots && !(await snapshots.take('deletion'))) return failed({ kind: 'no-copy' });
  const syncService = sync.isOn() ? await sync.open() : undefined;
  if (isInterrupted()) return failed({ kind: 'interrupted' });
  // Disconnect first, or the next sync would bring everything back.
  await syncService?.disconnect();
  // Snapshots don't include images, so keep the images as long as a snapshot could restore their cards.
  const imageSizes = shouldDeleteSnapshots ? await images.sizes() : null;
  const imageRemoval = imageSizes?.ok ? await images.remove([...imageSizes.value.keys()]) : imageSizes;
  if (imageRemoval?.ok === false) return imageRemoval;
  // Tell the data-loss detector that the log is about to be deleted on purpose.
  device.forgetLog();
  const result = await progress.deleteEverything();
  if (!result.ok) return result;
  if (shouldDeleteSnapshots && !isInterrupted()) await snapshots.removeAll();
  if (isInterrupted()) return failed({ kind: 'interrupted' });
  // The settings are deleted too, so the next first paint must use the defaults and show the first-visit page.
  device.saveFirstPaint({ ...defaultSettings, isReturning: false });
  writeWebStorage('localStorage', 'cramRounds', null);
  removeAllDrafts();
  removeAllVisits();
  await clearInterruption();
  shortcutsEnabled.value = true;
  return ok(null);
}
