/**
 * Carries out "Delete everything". No transaction spans the log, the images, the caches and web storage, so removing
 * the log is the commit point: nothing is deleted before it, and the next page finishes whatever should follow it.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { clearInterruption, withoutRunningWork } from '#device/services/backup/interruptions.ts';
import {
  endDeletion,
  isDeletionUnfinished,
  isPageStale,
  postponeResumption,
  startDeletion,
} from '#device/services/browser/deletion-marker.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { clearWebStorage, writeWebStorage } from '#device/services/browser/web-storage.ts';
import type { Services } from '#device/services/services.ts';
import { isInterrupted, runInterruptibleAction } from '#device/page-freeze/interruptible.ts';
import { deleteDatabase } from '#device/storage/database/delete-database.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { checkSharedLogTrim, trimSharedLog } from './trim-shared-log.ts';

/** `isComplete` is false if the log is gone, but the browser has refused to delete something else. */
type DeletionResult = Result<{ readonly isComplete: boolean }, StorageError>;

/** Deletes all of this course's data from the device. After an error, nothing has been deleted. */
export async function deleteAllData(services: Services): Promise<DeletionResult> {
  startDeletion();
  try {
    // The deletion ends while it still holds the locks, or a page that's waiting for them would think it was abandoned.
    return await runInterruptibleAction(() =>
      withWritersPaused(services, () => deleteLogAndRest(services).finally(endDeletion)),
    );
  } finally {
    if (isDeletionUnfinished()) endDeletion();
  }
}

/**
 * Waits for a deletion that another page is running, or else ends the one that a closed page has left unfinished. A log
 * with events means that the deletion never reached its commit point, so nothing is deleted.
 */
export function finishInterruptedDeletion(services: Services): Promise<void> {
  return withWritersPaused(services, async () => {
    if (!isDeletionUnfinished()) return;
    const log = await services.progress.summary();
    // `quota` means that there's no space for a new database. After any other error, the log may still open later.
    if (!log.ok && log.error.kind !== 'quota') return postponeResumption();
    const isLogEmpty = log.ok ? log.value.events === 0 : (await services.progress.deleteEverything()).ok;
    if (isLogEmpty) await deleteDataOutsideLog(services);
    endDeletion();
  });
}

/** An import, a restore or a sync in any tab could otherwise land after the deletion, and bring data back. */
const withWritersPaused = <Value>({ sync }: Services, work: () => Promise<Value>): Promise<Value> =>
  withoutRunningWork(async () => (sync.isOn() ? (await sync.open()).pause(work) : work()));

async function deleteLogAndRest(services: Services): Promise<DeletionResult> {
  const sharedLogCheck = await checkSharedLogTrim(services.content);
  if (!sharedLogCheck.ok) return sharedLogCheck;
  if (isInterrupted() || isPageStale()) return failed({ kind: 'interrupted' });
  const result = await services.progress.deleteEverything();
  return result.ok ? ok({ isComplete: await deleteDataOutsideLog(services) }) : result;
}

/** Resolves with whether everything is gone. A step that fails doesn't stop the others, and all are safe to repeat. */
async function deleteDataOutsideLog({ content, device, images, snapshots }: Services): Promise<boolean> {
  const steps: readonly (() => Promise<boolean>)[] = [
    async () => {
      await device.forgetLog();
      return true;
    },
    async () => {
      clearWebStorage('localStorage', 'syncCode');
      clearWebStorage('sessionStorage');
      // The settings are deleted too, so this page goes back to the defaults, and the next one is the first-visit page.
      device.saveFirstPaint({ ...defaultSettings, isReturning: false });
      return true;
    },
    async () => (await images.removeAll()).ok,
    () => snapshots.removeAll(),
    ...(['labDatabase', 'syncDatabase', 'bundleDatabase'] as const).map(
      (name) => async () => (await deleteDatabase(storageName(name))).ok,
    ),
    () => clearInterruption().then(() => true),
    // This step needs space, which the earlier ones have freed.
    () => trimSharedLog(content),
    // The code may be the only copy of the key.
    async () => {
      writeWebStorage('localStorage', 'syncCode', null);
      return true;
    },
  ];
  let isComplete = true;
  for (const step of steps) {
    // While this page was frozen, another has finished the deletion, and the learner may have studied there since.
    if (isPageStale()) break;
    if (!(await step().catch(() => false))) isComplete = false;
  }
  return isComplete;
}
