import { describeDownloadFailure } from '#view/features/page/download-failure.tsx';
import type { StorageState } from '#device/services/device/device-service.ts';
import type { StoreSummary } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { saveFile } from '#view/features/files/save-file.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { deleteEverything } from './deletion.ts';
import type { DataExportKind } from './export-file.ts';
import { loadAndWatch, createModelState } from '#view/features/page/screen-model.ts';

interface KeepingState {
  readonly summary: StoreSummary | null;
  readonly storage: StorageState | null;
  /** Whether the browser has agreed to keep the storage, or `null` if it has not been asked yet. */
  readonly isKeepingGranted: boolean | null;
  /** Whether the course offers design reviews, or the learner has one anyway. */
  readonly hasDesignReviews: boolean;
  readonly exported: CommandOutcome | null;
  /** All cards, for as long as the dialog that exports them is open. */
  readonly toExport: CardList | null;
  readonly deleted: CommandOutcome | null;
  readonly isBusy: boolean;
}

export type StorageSettingsModel = ReturnType<typeof createStorageSettingsModel>;

const NOT_HERE = 'This part of the course hasn’t been downloaded yet. Go online and try again.';

/** Where progress is stored, how other programs can get it, and how the learner can delete it. */
export function createStorageSettingsModel(services: Services) {
  const { progress, content, device } = services;
  const { state, set } = createModelState<KeepingState>({
    summary: null,
    storage: null,
    isKeepingGranted: null,
    hasDesignReviews: true,
    exported: null,
    toExport: null,
    deleted: null,
    isBusy: false,
  });

  const load = async () => {
    const [summary, storage, pages, reviews] = await Promise.all([
      progress.summary(),
      device.storage(),
      content.questions().catch(nullIfUnavailable),
      progress.rows('designReview'),
    ]);
    const hasDesignReviews = pages?.offersReviews !== false || (reviews.ok && reviews.value.length > 0);
    set({ storage, hasDesignReviews, ...(summary.ok && { summary: summary.value }) });
  };

  /** Runs one command at a time. A second tap does nothing until the first command has ended. */
  const alone = async (run: () => Promise<Partial<KeepingState>>) => {
    if (state.value.isBusy) return;
    set({ isBusy: true });
    try {
      set(await run());
    } finally {
      set({ isBusy: false });
    }
  };

  return {
    state,
    watch: () => loadAndWatch(progress, load),
    keep: () =>
      alone(async () => {
        const isKeepingGranted = await device.persist();
        return { isKeepingGranted, storage: await device.storage() };
      }),
    save: (what: DataExportKind) =>
      alone(async () => {
        const { buildDataExport } = await import('./export-file.ts');
        const file = await buildDataExport(what, { progress, content }).catch(nullIfUnavailable);
        if (file === null)
          return { exported: { isGood: false, words: await describeDownloadFailure(device, NOT_HERE) } };
        if (!file.ok) return { exported: { isGood: false, words: describeBackupError(file.error) } };
        const { name, type, text, words } = file.value;
        if (text !== '' && !(await saveFile(device, name, type, text))) return { exported: null };
        return { exported: { isGood: true, words } };
      }),
    openCardExport: () =>
      alone(async () => {
        const { readCardList } = await import('#device/services/cards/card-list.ts');
        const list = await readCardList(services).catch(nullIfUnavailable);
        if (list?.ok) return { toExport: list.value, exported: null };
        const words = list ? describeBackupError(list.error) : await describeDownloadFailure(device, NOT_HERE);
        return { exported: { isGood: false, words } };
      }),
    closeCardExport: (exported: CommandOutcome | null) => set({ toExport: null, exported }),
    forgetDeletion: () => set({ deleted: null }),
    deleteEverything: (withCopies: boolean) =>
      alone(async () => ({ deleted: await deleteEverything(services, withCopies), exported: null })),
  };
}
