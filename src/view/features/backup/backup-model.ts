import { signal } from '@preact/signals';
import { formatCount } from '#base/plural.ts';
import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import { recordBackupDay, recordBackupDayIfNewDevice } from '#device/services/backup/backup-day.ts';
import type { BackupSummary } from '#device/services/backup/backup-service.ts';
import type { RestoreReport } from '#device/storage/backup/restore-backup.ts';
import {
  type BackupFile,
  type MissingBackupImages,
  createBackupFile,
  inspectBackupFile,
  restoreBackupFile,
} from '#device/services/backup/backup-with-images.ts';
import type { DeletedSince } from '#device/services/backup/deleted-since.ts';
import { countMissingImages } from '#device/services/images/missing-images.ts';
import type { Services } from '#device/services/services.ts';
import type { Snapshot } from '#device/services/snapshots/snapshot.ts';
import { runInterruptibleAction } from '#device/page-freeze/interruptible.ts';
import {
  describeBackupError,
  describeDeletedSince,
  describeOversizedBackup,
  describeRestoreReport,
  describeRestoreError,
  describeSavedBackup,
  formatDeletedCounts,
} from './backup-messages.ts';
import { checkBackupCourse } from './other-course.ts';
import type { CommandOutcome } from './outcome-notice.tsx';
import { describeUnrestoredImages, describeRestoredImages, describeUnsavedImages } from './image-messages.ts';
import { saveFile, sendFile } from '#view/features/files/save-file.ts';
import { describeDownloadFailure } from '#view/features/page/download-failure.tsx';
import { createModelState } from '#view/features/page/screen-model.ts';

/** A backup file that the learner has chosen, but not yet confirmed. None of its events have been added. */
interface ChosenFile extends BackupSummary {
  readonly file: File;
  /** The number of images in the file. */
  readonly images: number;
  /** The images that its cards use, but that aren't in the file or on this device. */
  readonly missingImages: MissingBackupImages;
}

interface BackupState {
  /** The backup that's waiting for confirmation. */
  readonly chosenBackup: ChosenFile | null;
  /** The snapshots that the app took automatically, newest first. */
  readonly snapshots: readonly Snapshot[];
  readonly isBusy: boolean;
  /** The result of the last command, or `null` if there's nothing to show. */
  readonly outcome: CommandOutcome | null;
  /** The IDs of the events that the last restore added, which are needed to undo it. */
  readonly addedIds: RestoreReport['addedIds'];
  /** The IDs of the images that the last restore added. */
  readonly addedImages: readonly string[];
  /** The lines of the last restored file that were skipped as invalid. */
  readonly leftOut: RestoreReport['leftOut'];
  /** What the last restored file has that has been deleted since it was saved. */
  readonly deletedSince: DeletedSince | null;
}

export type BackupModel = ReturnType<typeof createBackupModel>;

const ALREADY_SYNCED_MESSAGE =
  'This restore has already been synced, so it can no longer be undone. Nothing was changed.';

const noOutcome = { outcome: null, addedIds: [], addedImages: [], leftOut: [], deletedSince: null };
const toFailure = (message: string) => ({ outcome: { isSuccess: false, message } });
const toSuccess = (message: string) => ({ outcome: { isSuccess: true, message } });

/**
 * The state and commands for backups: saving progress to a file, sending it to another device, and restoring it from a
 * file or an automatic snapshot.
 */
export function createBackupModel(services: Services) {
  const { backup, content, images, snapshots, progress, device, sync } = services;
  const { state, set } = createModelState<BackupState>({
    chosenBackup: null,
    snapshots: [],
    isBusy: false,
    ...noOutcome,
  });
  /**
   * How much of the restore is done, from 0 to 1, or `null` if no restore is running. It isn't part of `state`, so that
   * a progress report doesn't render the whole screen again.
   */
  const restoreFraction = signal<number | null>(null);
  const loadSnapshots = async () => set({ snapshots: (await snapshots.list().catch(nullIfImportFailed)) ?? [] });

  /**
   * The last command in the queue. Commands run one at a time, because the learner may choose a file while another is
   * still being restored.
   */
  let lastCommand: Promise<unknown> = Promise.resolve();
  /**
   * Queues a command. When its turn comes, the last outcome is cleared, and the result of `run` is merged into the
   * state.
   */
  const enqueue = (run: () => Promise<Partial<BackupState>>): Promise<void> => {
    const command = lastCommand.then(async () => {
      set({ isBusy: true, ...noOutcome });
      try {
        set((await run().catch(nullIfImportFailed)) ?? toFailure(await describeDownloadFailure(device)));
      } finally {
        restoreFraction.value = null;
        set({ isBusy: false });
      }
    });
    lastCommand = command.catch(() => {});
    return command;
  };

  const restoreFile = async (file: File | string): Promise<Partial<BackupState>> => {
    restoreFraction.value = 0;
    const result = await restoreBackupFile({ backup, images }, file, (fraction) => (restoreFraction.value = fraction));
    await loadSnapshots();
    if (!result.ok) return toFailure(describeRestoreError(result.error));
    const {
      added: addedCount,
      alreadyInLog: duplicateCount,
      addedIds,
      leftOut,
      images: restoredImages,
      missingImages,
    } = result.value;
    // The restore may have replaced a log that the browser had cleared, so stop treating the log as lost.
    if (addedCount + duplicateCount > 0) {
      const summary = await progress.summary();
      device.acceptLog(summary.ok ? summary.value : undefined);
    }
    // The restore has succeeded, so it's reported even if this code can't be loaded.
    const deletedSince = await import('#device/services/backup/deleted-since.ts').then(
      ({ findDeletedSince }) => findDeletedSince(services, result.value),
      () => null,
    );
    const message =
      describeRestoreReport(result.value, restoredImages.added.length > 0 || deletedSince !== null) +
      describeRestoredImages(restoredImages) +
      describeUnrestoredImages(missingImages) +
      (deletedSince ? ` ${describeDeletedSince(deletedSince)}` : '');
    return {
      outcome: {
        isSuccess: addedCount + duplicateCount > 0,
        isPartial: missingImages.count + restoredImages.damaged > 0,
        message,
      },
      addedIds,
      addedImages: restoredImages.added,
      leftOut,
      deletedSince,
    };
  };

  /**
   * Checks that a backup which has been handed over can be restored, and reports on it. The report warns about missing
   * images, because a backup can only include those on this device.
   */
  const reportBackup = async (
    { name, text, imageError }: BackupFile,
    describeSuccess: (summary: Partial<BackupSummary>) => string,
  ): Promise<Partial<BackupState>> => {
    // Only a file is checked against the size limit.
    const summary = await backup.describe(new Blob([text]));
    const warning = summary.ok ? null : describeOversizedBackup(name, summary.error);
    if (warning !== null) return toFailure(warning);
    const message = describeSuccess(summary.ok ? summary.value : {});
    if (imageError) {
      return { outcome: { isSuccess: true, isPartial: true, message: message + describeUnsavedImages(imageError) } };
    }
    recordBackupDay(services);
    const missingCount = await countMissingImages({ images, progress });
    const missingNote =
      missingCount > 0
        ? ` The backup is missing ${formatCount(missingCount, 'image')} that this device doesn’t have.`
        : '';
    return { outcome: { isSuccess: true, isPartial: missingCount > 0, message: message + missingNote } };
  };

  /** Reads what a file contains, so that the learner can confirm before anything is added. */
  const inspectFile = async (file: File): Promise<Partial<BackupState>> => {
    const summary = await inspectBackupFile({ backup, images }, file);
    if (!summary.ok) return toFailure(describeRestoreError(summary.error));
    const refusal = await checkBackupCourse(summary.value, content);
    return refusal === null ? { chosenBackup: { file, ...summary.value } } : toFailure(refusal);
  };
  const choose = (file: File) => enqueue(() => inspectFile(file));

  return {
    state,
    restoreFraction,
    loadSnapshots,
    /** Clears the last outcome, so that the dialog for deleting everything doesn't show a stale one. */
    clearOutcome: () => set(noOutcome),
    /** Saves a backup file on this device. There's no outcome if the learner cancels. */
    save: () =>
      enqueue(async () => {
        const backupFile = await createBackupFile({ backup, images });
        if (!backupFile.ok) return toFailure(describeBackupError(backupFile.error));
        const { name, images: imageCount } = backupFile.value;
        if (!(await saveFile(device, name, 'text/plain', backupFile.value.content))) return {};
        return reportBackup(backupFile.value, (summary) => describeSavedBackup(name, summary, imageCount));
      }),
    /** Opens the share sheet with a backup file, or downloads the file if it can't be shared. */
    send: () =>
      enqueue(async () => {
        const backupFile = await createBackupFile({ backup, images });
        if (!backupFile.ok) return toFailure(describeBackupError(backupFile.error));
        // Browsers won't share .jsonl files, but they will share .txt files.
        const name = backupFile.value.name.replace(/\.jsonl$/, '.txt');
        const sendResult = await sendFile(device, name, 'text/plain', backupFile.value.content);
        if (sendResult === 'cancelled') return {};
        return reportBackup({ ...backupFile.value, name }, () => describeSentBackup(sendResult, name));
      }),
    /** Reads a file and, if it's a backup, sets `chosenBackup` so that the learner can confirm the restore. */
    choose,
    /** If another app has shared a file with this one, treats the file as if the learner had chosen it here. */
    chooseSharedFile: async () => {
      const file = await device.takeReceivedFile();
      if (file) await choose(file);
    },
    cancel: () => set({ chosenBackup: null }),
    /** Restores the chosen file, once the learner has confirmed. */
    restoreChosen: () => {
      const { chosenBackup } = state.value;
      set({ chosenBackup: null });
      return enqueue(async () => {
        if (chosenBackup === null) return {};
        await recordBackupDayIfNewDevice(services);
        return restoreFile(chosenBackup.file);
      });
    },
    /** Restores a snapshot. It needs no confirmation, because it's a copy of this course's own log. */
    restoreSnapshot: (snapshot: Snapshot) =>
      enqueue(async () => {
        const text = await snapshots.read(snapshot);
        if (text === null) return toFailure('This copy can no longer be read. Nothing was changed.');
        return restoreFile(text);
      }),
    /** Undeletes what the last restore found. */
    bringBack: () => {
      const { deletedSince, addedIds, leftOut } = state.value;
      return enqueue(async () => {
        if (deletedSince === null) return {};
        const result = await deletedSince.bringBack();
        // `addedImages` is dropped, because the cards may need the images even if the restore is undone.
        return result.ok
          ? { ...toSuccess(`Brought back ${formatDeletedCounts(deletedSince)}.`), addedIds, leftOut }
          : { ...toFailure(describeBackupError(result.error)), addedIds, leftOut, deletedSince };
      });
    },
    /** Removes the events and images that the last restore added, and keeps what the learner has done since. */
    undo: () => {
      const { addedIds, addedImages } = state.value;
      return enqueue(async () => {
        const undoResult = await runInterruptibleAction(async () => {
          const removal = await (sync.isOn() ? await sync.open() : progress).takeBack(addedIds);
          if (removal.ok && addedImages.length > 0) await images.remove(addedImages);
          return removal;
        });
        if (!undoResult.ok) {
          // After a storage error, the IDs are kept so that the learner can try again.
          return undoResult.error.kind === 'uploaded'
            ? toFailure(ALREADY_SYNCED_MESSAGE)
            : { ...toFailure(describeBackupError(undoResult.error)), addedIds, addedImages };
        }
        return toSuccess('Restore undone. Nothing else was changed.');
      });
    },
    /** Saves the skipped lines as a text file. */
    saveSkippedLines: () => {
      const lines = state.value.leftOut.map(
        ({ line, reason, text }) => `Line ${line} was left out: ${reason}.\n${text}\n`,
      );
      void saveFile(device, 'quorum-left-out.txt', 'text/plain', lines.join('\n'));
    },
  };
}

const describeSentBackup = (sendResult: 'shared' | 'saved', fileName: string): string =>
  sendResult === 'shared'
    ? 'Sent. On your other device, open Quorum’s settings and choose “Restore a backup”.'
    : `This browser couldn’t share the backup, so it’s in your downloads as ${fileName}. Move this file to your other device, open Quorum’s settings there, and choose “Restore a backup”.`;
