/**
 * The model for the import screen's steps: choosing files or pasting text, the preview, and the result, which can be
 * undone.
 */
import { signal } from '@preact/signals';
import { describeDownloadFailure } from '#view/features/page/download-failure.tsx';
import { withInterruptionTracking } from '#device/services/backup/interruptions.ts';
import { applyImport, undoImport } from '#optional/card-files/services/card-import.ts';
import {
  selectPlanImages,
  storeImportImages,
  withStoredOriginals,
} from '#optional/card-files/services/import-images.ts';
import type { NamedImage } from '#device/storage/images/named-images.ts';
import { removeUnusedImages } from '#device/services/images/unused-images.ts';
import type { ImportPlan } from '#optional/card-files/worker/import/plan-import.ts';
import { type ImportInput, openImportSource, type ImportSource } from '#optional/card-files/services/import-source.ts';
import { type SourceChoices, previewSource } from '#optional/card-files/services/source-preview.ts';
import { openDraft } from '#device/services/browser/drafts.ts';
import type { Services } from '#device/services/services.ts';
import { runInterruptibleAction } from '#device/page-freeze/interruptible.ts';
import type { CardsPreview } from '#optional/card-files/worker/import/cards-preview.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import { type ImportError, describeImportError } from './import-messages.ts';

export interface PreviewStep {
  readonly kind: 'preview';
  /** The files that the learner chose, or the text that they pasted. */
  readonly input: ImportInput;
  readonly source: ImportSource;
  readonly preview: CardsPreview;
  readonly settings: Settings;
  readonly today: StudyDay;
}

export interface ImportedStep extends Pick<PreviewStep, 'input' | 'settings' | 'today'> {
  readonly kind: 'imported';
  readonly plan: ImportPlan;
  /** The IDs of the images that this import added to the device. */
  readonly newImageIds: readonly string[];
}

type ImportStep = { readonly kind: 'start' } | PreviewStep | ImportedStep | { readonly kind: 'undone' };

interface RunningOperation {
  /** Also shown to the learner, as the progress bar's label. */
  readonly label: 'Reading' | 'Importing' | 'Undoing';
  /** The progress so far, from 0 to 1. */
  readonly fraction: number;
}

export type ImportModel = ReturnType<typeof createImportModel>;

export function createImportModel(services: Services) {
  /** The ID of the import to update, if the learner came here from a deck's "Update from a file" link. */
  const updatedImportId = signal<string | undefined>(undefined);
  const step = signal<ImportStep>({ kind: 'start' });
  /** The operation in progress, or `null` if there is none. */
  const operation = signal<RunningOperation | null>(null);
  /** The error message to show. It's wrapped in a new object each time, so that a repeated error is announced again. */
  const error = signal<{ readonly message: string } | null>(null);
  /** The learner's choices about how to read the source. Changing one means reading it again. */
  const choices = signal<SourceChoices>({});
  /** Aborts the read in progress when a newer one starts. */
  let readController = new AbortController();

  /** Pasted text is saved as a draft until it's imported, because Back leaves the screen, even from the preview. */
  const draft = openDraft<string>('pasted rows');
  const pastedText = signal('');
  const setPastedText = (text: string): void => {
    pastedText.value = text;
    if (text === '') draft.remove();
    else draft.save(text);
  };

  const showError = async (importError: ImportError) => {
    const { signal: abortSignal } = readController;
    let message = describeImportError(importError);
    if (importError === 'noReader') {
      message = await describeDownloadFailure(services.device, message);
      // That makes a network request, during which the learner may have chosen another file.
      if (abortSignal.aborted) return;
    }
    operation.value = null;
    error.value = { message };
  };

  /**
   * Reads the input with these choices and shows its preview, cancelling any earlier read. `knownImages` are the images
   * found by the previous read of the same input.
   */
  const readAndPreview = async (
    input: ImportInput,
    newChoices: SourceChoices,
    knownImages: CardsPreview['images'] = [],
  ) => {
    readController.abort();
    readController = new AbortController();
    const abortSignal = readController.signal;
    const onProgress = (fraction: number) => {
      if (!abortSignal.aborted) operation.value = { label: 'Reading', fraction };
    };
    [choices.value, error.value] = [newChoices, null];
    onProgress(0);
    const sourceResult = await openImportSource(input);
    if (!sourceResult.ok) return void (!abortSignal.aborted && showError(sourceResult.error));
    const source = withStoredOriginals(sourceResult.value, services.images);
    const previewResult = await previewSource(services, source, newChoices, {
      knownImages,
      onProgress,
      signal: abortSignal,
    });
    const settings = await readSettings(services.progress);
    if (abortSignal.aborted) return;
    if (!previewResult.ok) return showError(previewResult.error);
    const today = toStudyDay(services.clock.now());
    step.value = { kind: 'preview', input, source, preview: previewResult.value, settings, today };
    operation.value = null;
  };

  /**
   * Shows an operation as running, and returns a callback that maps its progress (0 to 1) onto the range `from`–`to`.
   */
  const startProgress = (label: RunningOperation['label'], from = 0, to = 1) => {
    [error.value, operation.value] = [null, { label, fraction: from }];
    return (fraction: number) => void (operation.value = { label, fraction: from + (to - from) * fraction });
  };

  /** Imports `plan`, which is the preview's plan with the learner's choices applied, and then shows the result. */
  const apply = async ({ input, source, preview, settings, today }: PreviewStep, plan: ImportPlan) => {
    if (operation.value) return;
    startProgress('Importing');
    const imagesToStore = selectPlanImages(plan, preview.images);
    const fileName = typeof input === 'string' ? '' : source.name;
    const imageIds = imagesToStore.map(({ id }) => id);
    const importResult = await withInterruptionTracking({ kind: 'import', fileName, imageIds }, () =>
      writeImport(source, plan, imagesToStore),
    );
    if (!importResult.ok) {
      // Another tab may have changed the cards while this page was frozen, so build the preview again.
      if (typeof importResult.error === 'object' && importResult.error.kind === 'interrupted') {
        await readAndPreview(input, choices.value, preview.images);
      }
      return showError(importResult.error);
    }
    if (typeof input === 'string') setPastedText('');
    step.value = { kind: 'imported', input, plan, newImageIds: importResult.value, settings, today };
    operation.value = null;
  };

  /**
   * Stores the images and then the cards, and resolves with the IDs of the images that weren't already on the device.
   * If writing the cards fails, those images are removed again.
   */
  const writeImport = async (source: ImportSource, plan: ImportPlan, imagesToStore: readonly NamedImage[]) => {
    // Split the progress bar between the two phases. Storing an image takes about as long as writing twenty cards.
    const imageShare = (20 * imagesToStore.length) / Math.max(1, 20 * imagesToStore.length + plan.texts.length);
    const newImageIdsResult = await storeImportImages(
      services,
      source,
      imagesToStore,
      startProgress('Importing', 0, imageShare),
    );
    if (!newImageIdsResult.ok) return newImageIdsResult;
    const writeResult = await applyImport(services, plan, startProgress('Importing', imageShare));
    if (writeResult.ok) return newImageIdsResult;
    await services.images.remove(newImageIdsResult.value);
    return writeResult;
  };

  /** Undoes the import, and removes any of its new images that no card uses. Pasted text goes back into the field. */
  const undo = async ({ input, plan, newImageIds }: ImportedStep) => {
    if (operation.value) return;
    const undoResult = await runInterruptibleAction(() => undoImport(services, plan, startProgress('Undoing')));
    if (!undoResult.ok) return showError(undoResult.error);
    await removeUnusedImages(services, newImageIds);
    if (typeof input === 'string') setPastedText(input);
    [step.value, operation.value] = [{ kind: 'undone' }, null];
  };

  const isWriting = () => operation.value !== null && operation.value.label !== 'Reading';
  return {
    updatedImportId,
    step,
    operation,
    error,
    choices,
    pastedText,
    setPastedText,
    /** Restores the draft. Call this after the first render, because the field is empty in the prerendered page. */
    restorePastedText: () => void (pastedText.value = draft.restored ?? ''),
    /** Reads the chosen files or pasted text and shows the preview, discarding any earlier choices. */
    open: (input: ImportInput) => readAndPreview(input, { updates: updatedImportId.value }),
    /** Changes some of the learner's choices, and rebuilds the preview with them. */
    choose: async (change: SourceChoices) => {
      const currentStep = step.value;
      if (currentStep.kind === 'preview' && !isWriting()) {
        await readAndPreview(currentStep.input, { ...choices.value, ...change }, currentStep.preview.images);
      }
    },
    apply,
    undo,
    /** Returns to the first step, unless an import or undo is being written. */
    startAgain: () => {
      if (isWriting()) return;
      readController.abort();
      [step.value, operation.value, error.value] = [{ kind: 'start' }, null, null];
    },
  };
}
