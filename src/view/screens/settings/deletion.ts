/** The steps of "Delete everything", and what the learner is told about the result. */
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

type DeletionError = StorageError | { readonly kind: 'no-copy' };

const DELETED = 'Everything has been deleted from this device.';
const COPIES_REMAIN = ' Sync is off here, and whatever was synced remains in your storage and on your other devices.';
const NO_COPY =
  'Nothing was deleted, because this device couldn’t keep a last copy. Save a backup first, or delete the earlier copies as well.';
const INTERRUPTED =
  'The deletion was interrupted when you left the page, so your data may still be here. If you still want it deleted, try again.';

/** Makes a last copy before deleting, unless the learner wants the copies deleted too. */
export async function deleteEverything(services: Services, withCopies: boolean): Promise<CommandOutcome> {
  const wasSyncing = services.sync.isOn();
  const deleted = await runInterruptibleAction(() => runSteps(services, withCopies));
  const syncNote = wasSyncing && !services.sync.isOn() ? COPIES_REMAIN : '';
  if (deleted.ok) return { isGood: true, words: DELETED + syncNote };
  const { error } = deleted;
  if (error.kind === 'interrupted') return { isGood: false, words: INTERRUPTED + syncNote };
  return { isGood: false, words: error.kind === 'no-copy' ? NO_COPY : describeBackupError(error) };
}

/** Only the databases reject the writes of an interrupted action, so the steps that change anything else check first. */
async function runSteps(services: Services, withCopies: boolean): Promise<Result<null, DeletionError>> {
  const { progress, images, device, snapshots, sync } = services;
  if (!withCopies && !(await snapshots.take('deletion'))) return failed({ kind: 'no-copy' });
  const syncing = sync.isOn() ? await sync.open() : undefined;
  if (isInterrupted()) return failed({ kind: 'interrupted' });
  // Otherwise the next sync would bring everything back.
  await syncing?.disconnect();
  // The last copy holds no pictures, so they stay for as long as it can bring their cards back.
  const stored = withCopies ? await images.sizes() : null;
  const cleared = stored?.ok ? await images.remove([...stored.value.keys()]) : stored;
  if (cleared?.ok === false) return cleared;
  device.forgetLog();
  const result = await progress.deleteEverything();
  if (!result.ok) return result;
  if (withCopies && !isInterrupted()) await snapshots.removeAll();
  if (isInterrupted()) return failed({ kind: 'interrupted' });
  // The settings are deleted too, so the next first paint must use the defaults and show the page of a first visit.
  device.saveFirstPaint({ ...defaultSettings, isReturning: false });
  writeWebStorage('localStorage', 'cramRounds', null);
  removeAllDrafts();
  removeAllVisits();
  await clearInterruption();
  shortcutsEnabled.value = true;
  return ok(null);
}
