import { formatCount } from '#base/plural.ts';
import type { BackupSummary, RestoreReport } from '#device/services/backup/backup-service.ts';
import {
  type MissingBackupImages,
  createBackupFile,
  inspectBackupFile,
  restoreBackupFile,
} from '#device/services/backup/backup-with-images.ts';
import { countMissingImages } from '#device/services/images/missing-images.ts';
import type { Services } from '#device/services/services.ts';
import type { Snapshot } from '#device/services/snapshots/snapshot.ts';
import { runInterruptibleAction } from '#device/services/study/interruptible.ts';
import {
  describeBackupError,
  describeRestoreReport,
  describeRestoreError,
  describeSavedBackup,
} from './backup-messages.ts';
import { getOtherCourseWarning } from './other-course-warning.ts';
import type { CommandOutcome } from './outcome-notice.tsx';
import { describeUnrestoredImages, describeRestoredImages } from './image-messages.ts';
import { saveFile, sendFile } from '#view/features/files/save-file.ts';
import { createModelState } from '#view/features/page/screen-model.ts';

/** A file or an earlier copy that the learner has chosen. None of its entries have been added yet. */
interface ChosenFile extends BackupSummary {
  readonly file: File | string;
  /** What to tell the learner if it comes from another course. */
  readonly warning: string | null;
  readonly images: number;
  readonly absent: MissingBackupImages;
}

interface BackupState {
  readonly chosen: ChosenFile | null;
  /** Copies that the app made by itself, latest first. */
  readonly copies: readonly Snapshot[];
  readonly isBusy: boolean;
  /** How much of the restore is done, from 0 to 1, or `null` if no restore is running. */
  readonly progress: number | null;
  readonly outcome: CommandOutcome | null;
  /** The ids of the entries that the last restore added. They are needed to undo it. */
  readonly addedIds: RestoreReport['addedIds'];
  readonly addedImages: readonly string[];
  /** The lines of the last restored file that could not be used. */
  readonly leftOut: RestoreReport['leftOut'];
}

export type BackupModel = ReturnType<typeof createBackupModel>;

const UPLOADED = 'This restore has already been synced, so it can no longer be undone. Nothing was changed.';

const noOutcome = { outcome: null, addedIds: [], addedImages: [], leftOut: [] };
const bad = (words: string) => ({ outcome: { isGood: false, words } });
const good = (words: string) => ({ outcome: { isGood: true, words } });

/**
 * Saves progress to a file or sends it to another device, and restores it from such a file or from the copies that the
 * app makes by itself.
 */
export function createBackupModel({
  backup,
  content,
  images,
  snapshots,
  progress,
  device,
  sync,
}: Pick<Services, 'backup' | 'content' | 'images' | 'snapshots' | 'progress' | 'device' | 'sync'>) {
  const { state, set } = createModelState<BackupState>({
    chosen: null,
    copies: [],
    isBusy: false,
    progress: null,
    ...noOutcome,
  });
  const loadCopies = async () => set({ copies: await snapshots.list() });

  /**
   * Each command waits for the one before it, because the learner may choose a file while another one is still being
   * added.
   */
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = (run: () => Promise<Partial<BackupState>>): Promise<void> => {
    const turn = last.then(async () => {
      set({ isBusy: true, ...noOutcome });
      try {
        set(await run());
      } finally {
        set({ isBusy: false, progress: null });
      }
    });
    last = turn.catch(() => {});
    return turn;
  };

  const add = async (file: File | string): Promise<Partial<BackupState>> => {
    set({ progress: 0 });
    const restored = await restoreBackupFile({ backup, images }, file, (fraction) => set({ progress: fraction }));
    await loadCopies();
    if (!restored.ok) return bad(describeRestoreError(restored.error));
    const { added, alreadyInLog, addedIds, leftOut, images: pictures, absent } = restored.value;
    if (added + alreadyInLog > 0) {
      const log = await progress.summary();
      device.acceptLog(log.ok ? log.value : undefined);
    }
    const words =
      describeRestoreReport(restored.value, pictures.added.length > 0) +
      describeRestoredImages(pictures) +
      describeUnrestoredImages(absent);
    return {
      outcome: { isGood: added + alreadyInLog > 0, isPartial: absent.count + pictures.damaged > 0, words },
      addedIds,
      addedImages: pictures.added,
      leftOut,
    };
  };

  /** A backup can only hold the pictures that this device has. */
  const withMissingPictures = async (words: string): Promise<Partial<BackupState>> => {
    const missing = await countMissingImages({ images, progress });
    const lack =
      missing > 0 ? ` The backup is missing ${formatCount(missing, 'image')} that this device doesn’t have.` : '';
    return { outcome: { isGood: true, isPartial: missing > 0, words: words + lack } };
  };

  /** Reads what a file contains, so that the learner can confirm before anything is added. */
  const examine = async (file: File | string): Promise<Partial<BackupState>> => {
    const described = await inspectBackupFile({ backup, images }, file);
    if (!described.ok) return bad(describeRestoreError(described.error));
    return { chosen: { file, ...described.value, warning: await getOtherCourseWarning(described.value, content) } };
  };
  const choose = (file: File) => inTurn(() => examine(file));

  return {
    state,
    loadCopies,
    /** Clears the last outcome, so that the dialog for deleting everything does not show an old one. */
    forgetOutcome: () => set(noOutcome),
    save: () =>
      inTurn(async () => {
        const saved = await createBackupFile({ backup, images });
        if (!saved.ok) return bad(describeBackupError(saved.error));
        const { name, text } = saved.value;
        if (!(await saveFile(device, name, 'text/plain', saved.value.content))) return {};
        const described = await backup.describe(text);
        return withMissingPictures(
          describeSavedBackup(name, described.ok ? described.value : undefined, saved.value.images),
        );
      }),
    send: () =>
      inTurn(async () => {
        const saved = await createBackupFile({ backup, images });
        if (!saved.ok) return bad(describeBackupError(saved.error));
        // Browsers do not share .jsonl files, but they do share .txt files.
        const name = saved.value.name.replace(/\.jsonl$/, '.txt');
        const sent = await sendFile(device, name, 'text/plain', saved.value.content);
        if (sent === 'cancelled') return {};
        return withMissingPictures(sentWords(sent, name));
      }),
    choose,
    /** If another app has shared a file with this one, treats the file as if the learner had chosen it here. */
    chooseReceived: async () => {
      const file = await device.takeReceivedFile();
      if (file) await choose(file);
    },
    cancel: () => set({ chosen: null }),
    addChosen: () => {
      const { chosen } = state.value;
      set({ chosen: null });
      return inTurn(async () => (chosen ? add(chosen.file) : {}));
    },
    bringBack: (copy: Snapshot) =>
      inTurn(async () => {
        const text = await snapshots.read(copy);
        if (text === null) return bad('This copy can no longer be read. Nothing was changed.');
        const examined = await examine(text);
        return examined.chosen?.warning ? examined : add(text);
      }),
    /** Removes the entries that the last restore added. Everything that the learner has done since then stays. */
    undo: () => {
      const { addedIds, addedImages } = state.value;
      return inTurn(async () => {
        const undone = await runInterruptibleAction(async () => {
          const taken = await (sync.isOn() ? await sync.open() : progress).takeBack(addedIds);
          if (taken.ok && addedImages.length > 0) await images.remove(addedImages);
          return taken;
        });
        if (!undone.ok) {
          return undone.error.kind === 'uploaded'
            ? bad(UPLOADED)
            : { ...bad(describeBackupError(undone.error)), addedIds, addedImages };
        }
        return good('Restore undone. Nothing else was changed.');
      });
    },
    saveLeftOut: () => {
      const lines = state.value.leftOut.map(
        ({ line, reason, text }) => `Line ${line} was left out: ${reason}.\n${text}\n`,
      );
      void saveFile(device, 'quorum-left-out.txt', 'text/plain', lines.join('\n'));
    },
  };
}

const sentWords = (sent: 'shared' | 'saved', name: string): string =>
  sent === 'shared'
    ? 'Sent. On your other device, open Quorum’s settings and choose “Restore a backup”.'
    : `Saved as ${name}. Move this file to your other device, open Quorum’s settings there, and choose “Restore a backup”.`;
