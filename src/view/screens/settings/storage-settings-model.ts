import { describeDownloadFailure } from '#view/features/page/download-failure.tsx';
import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import type { StorageState } from '#device/services/browser/device-service.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { saveFile } from '#view/features/files/save-file.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { deleteEverything } from './deletion.ts';
import type { DataExportKind } from './export-file.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { createModelState } from '#view/features/page/screen-model.ts';

interface StorageSettingsState {
  readonly summary: StoreSummary | null;
  readonly storage: StorageState | null;
  /** Whether the browser granted persistent storage, or `null` if it hasn't been requested yet. */
  readonly wasPersistenceGranted: boolean | null;
  /**
   * Whether to mention design reviews. It's only false if the course is known not to offer them and the learner has
   * none.
   */
  readonly hasDesignReviews: boolean;
  readonly hasLab: boolean;
  readonly exportOutcome: CommandOutcome | null;
  /** All the cards while the export dialog is open, and otherwise `null`. */
  readonly cardsToExport: CardList | null;
  /** The outcome of the last "Delete everything". */
  readonly deletionOutcome: CommandOutcome | null;
  readonly isBusy: boolean;
}

/** Longer than the wait for a blocked database, which ends in an error. */
const SLOW_DELETION_MS = 8_000;
const SLOW_DELETION_OUTCOME: CommandOutcome = {
  isSuccess: false,
  message: 'Still deleting. If Quorum is open in another tab or window, close it so that the deletion can finish.',
};

export type StorageSettingsModel = ReturnType<typeof createStorageSettingsModel>;

/**
 * The model for the storage settings: storage usage and persistence, exports to other apps, and deleting everything.
 */
export function createStorageSettingsModel(services: Services, onDeleted: () => void) {
  const { progress, content, device } = services;
  const { state, set } = createModelState<StorageSettingsState>({
    summary: null,
    storage: null,
    wasPersistenceGranted: null,
    hasDesignReviews: true,
    hasLab: true,
    exportOutcome: null,
    cardsToExport: null,
    deletionOutcome: null,
    isBusy: false,
  });

  const { watch } = createProgressReader(progress, {
    read: () =>
      Promise.all([
        progress.summary(),
        device.storage(),
        content.track().catch(nullIfUnavailable),
        content.questions().catch(nullIfUnavailable),
        progress.rows('designReview'),
      ]),
    show: ([summary, storage, track, questionsContent, reviews]) => {
      const hasDesignReviews = questionsContent?.offersReviews !== false || (reviews.ok && reviews.value.length > 0);
      set({ storage, hasDesignReviews, hasLab: !track?.isWithoutLab, summary: summary.ok ? summary.value : null });
      // "Everything has been deleted" stops being true as soon as a restore or a change adds something.
      if (summary.ok && summary.value.events > 0 && state.value.deletionOutcome?.isSuccess) {
        set({ deletionOutcome: null });
      }
    },
  });

  /** Runs one command at a time. A second tap is ignored until the first command has finished. */
  const runExclusively = async (command: () => Promise<Partial<StorageSettingsState>>) => {
    if (state.value.isBusy) return;
    set({ isBusy: true });
    try {
      set(await command());
    } finally {
      set({ isBusy: false });
    }
  };

  return {
    state,
    watch,
    requestPersistence: () =>
      runExclusively(async () => {
        const wasPersistenceGranted = await device.persist();
        return { wasPersistenceGranted, storage: await device.storage() };
      }),
    /** Builds an export file and saves it. */
    saveExport: (kind: DataExportKind) =>
      runExclusively(async () => {
        const exporter = await import('./export-file.ts').catch(nullIfImportFailed);
        const file = exporter && (await exporter.buildDataExport(kind, services).catch(nullIfUnavailable));
        if (file === null) {
          return {
            exportOutcome: { isSuccess: false, message: await describeDownloadFailure(device) },
          };
        }
        if (!file.ok) return { exportOutcome: { isSuccess: false, message: describeBackupError(file.error) } };
        const { name, type, text, message } = file.value;
        // Empty text means that there's nothing to save. `saveFile` resolves to false if the learner cancels.
        if (text !== '' && !(await saveFile(device, name, type, text))) return { exportOutcome: null };
        return { exportOutcome: { isSuccess: true, message } };
      }),
    openCardExport: () =>
      runExclusively(async () => {
        const reader = await import('#device/services/cards/read-card-list.ts').catch(nullIfImportFailed);
        const cardList = reader && (await reader.readCardList(services).catch(nullIfUnavailable));
        if (cardList?.ok) return { cardsToExport: cardList.value, exportOutcome: null };
        const message = cardList ? describeBackupError(cardList.error) : await describeDownloadFailure(device);
        return { exportOutcome: { isSuccess: false, message } };
      }),
    closeCardExport: (exportOutcome: CommandOutcome | null) => set({ cardsToExport: null, exportOutcome }),
    clearDeletionOutcome: () => set({ deletionOutcome: null }),
    deleteEverything: () =>
      runExclusively(async () => {
        const timer = setTimeout(() => set({ deletionOutcome: SLOW_DELETION_OUTCOME }), SLOW_DELETION_MS);
        const outcome = await deleteEverything(services, onDeleted)
          .catch(nullIfImportFailed)
          .finally(() => clearTimeout(timer));
        return {
          deletionOutcome: outcome ?? {
            isSuccess: false,
            message: `Nothing was deleted. ${await describeDownloadFailure(device)}`,
          },
          exportOutcome: null,
        };
      }),
  };
}
