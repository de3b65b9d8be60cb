/** The steps of an import: choosing files or pasting text, the preview, and the result, which can be undone. */
import { signal } from '@preact/signals';
import { describeDownloadFailure } from '#view/features/page/download-failure.tsx';
import { withInterruptionTracking } from '#device/services/backup/interruptions.ts';
import { applyImport, undoImport } from '#device/services/cards/card-import.ts';
import { selectPlanImages, type NamedImage, storeImportImages } from '#device/services/cards/import-images.ts';
import { removeUnusedImages } from '#device/services/images/unused-images.ts';
import type { ImportPlan } from '#device/services/cards/import-plan.ts';
import { type ImportInput, openImportSource, type ImportSource } from '#device/services/cards/import-source.ts';
import { openDraft } from '#device/services/device/drafts.ts';
import type { Services } from '#device/services/services.ts';
import { runInterruptibleAction } from '#device/services/study/interruptible.ts';
import { type ImportError, describeImportError } from './import-messages.ts';
import { type ImportChoices, type ImportPreviewData, loadImportPreview } from './load-preview.ts';

export interface PreviewStep {
  readonly kind: 'preview';
  readonly chosen: ImportInput;
  readonly source: ImportSource;
  readonly preview: ImportPreviewData;
}

export interface ImportedStep {
  readonly kind: 'imported';
  readonly chosen: ImportInput;
  readonly plan: ImportPlan;
  /** The ids of the pictures that were new. */
  readonly images: readonly string[];
  readonly pace: ImportPreviewData['pace'];
}

type ImportStage = { readonly kind: 'start' } | PreviewStep | ImportedStep | { readonly kind: 'undone' };

interface Work {
  readonly doing: 'Reading' | 'Importing' | 'Undoing';
  readonly fraction: number;
}

export type ImportModel = ReturnType<typeof createImportModel>;

export function createImportModel(services: Services) {
  /** The id of the import whose Update has led here. */
  const updates = signal<string | undefined>(undefined);
  const step = signal<ImportStage>({ kind: 'start' });
  const work = signal<Work | null>(null);
  /** A new object each time, so that the same refusal is spoken again. */
  const refusal = signal<{ readonly words: string } | null>(null);
  const choices = signal<ImportChoices>({});
  /** A newer reading replaces one that is still under way. */
  let reading = new AbortController();

  /** The pasted text stays on the device until it is imported, because Back leaves the screen even from the preview. */
  const draft = openDraft<string>('pasted rows');
  const pasted = signal('');
  const paste = (text: string): void => {
    pasted.value = text;
    if (text === '') draft.remove();
    else draft.save(text);
  };

  const refuse = async (error: ImportError) => {
    const { signal: stop } = reading;
    const isMissingPart = error === 'noReader' || error === 'noTextReader';
    const words = isMissingPart
      ? await describeDownloadFailure(services.device, describeImportError(error))
      : describeImportError(error);
    // The learner may have chosen another file while the host was asked.
    if (isMissingPart && stop.aborted) return;
    work.value = null;
    refusal.value = { words };
  };

  const read = async (chosen: ImportInput, wanted: ImportChoices, knownImages: ImportPreviewData['images'] = []) => {
    reading.abort();
    reading = new AbortController();
    const stop = reading.signal;
    const onProgress = (fraction: number) => void (!stop.aborted && (work.value = { doing: 'Reading', fraction }));
    [choices.value, refusal.value] = [wanted, null];
    onProgress(0);
    const source = await openImportSource(chosen, wanted.legacyEncoding);
    if (!source.ok) return void (!stop.aborted && refuse(source.error));
    const preview = await loadImportPreview(services, source.value, wanted, { knownImages, onProgress, signal: stop });
    if (stop.aborted) return;
    if (!preview.ok) return refuse(preview.error);
    step.value = { kind: 'preview', chosen, source: source.value, preview: preview.value };
    work.value = null;
  };

  /** Returns what reports the progress between two fractions. */
  const begin = (doing: Work['doing'], from = 0, to = 1) => {
    [refusal.value, work.value] = [null, { doing, fraction: from }];
    return (fraction: number) => void (work.value = { doing, fraction: from + (to - from) * fraction });
  };

  const apply = async ({ chosen, source, preview }: PreviewStep, plan: ImportPlan) => {
    if (work.value) return;
    begin('Importing');
    const wanted = selectPlanImages(plan, preview.images);
    const fileName = typeof chosen === 'string' ? '' : source.name;
    const imageIds = wanted.map(({ id }) => id);
    const images = await withInterruptionTracking({ kind: 'import', fileName, imageIds }, () =>
      write(source, plan, wanted),
    );
    if (!images.ok) {
      // Another page may have changed the cards since the plan was made.
      if (typeof images.error === 'object' && images.error.kind === 'interrupted') {
        await read(chosen, choices.value, preview.images);
      }
      return refuse(images.error);
    }
    if (typeof chosen === 'string') paste('');
    [step.value, work.value] = [{ kind: 'imported', chosen, plan, images: images.value, pace: preview.pace }, null];
  };

  /** Resolves with the ids of the pictures that were new. */
  const write = async (source: ImportSource, plan: ImportPlan, wanted: readonly NamedImage[]) => {
    // A picture takes about as long as twenty cards.
    const share = (20 * wanted.length) / Math.max(1, 20 * wanted.length + plan.texts.length);
    const images = await storeImportImages(services, source, wanted, begin('Importing', 0, share));
    if (!images.ok) return images;
    const written = await applyImport(services, plan, begin('Importing', share));
    if (written.ok) return images;
    await services.images.remove(images.value);
    return written;
  };

  const undo = async ({ chosen, plan, images }: ImportedStep) => {
    if (work.value) return;
    const written = await runInterruptibleAction(() => undoImport(services, plan, begin('Undoing')));
    if (!written.ok) return refuse(written.error);
    await removeUnusedImages(services, images);
    if (typeof chosen === 'string') paste(chosen);
    [step.value, work.value] = [{ kind: 'undone' }, null];
  };

  const isWriting = () => work.value !== null && work.value.doing !== 'Reading';
  return {
    updates,
    step,
    work,
    refusal,
    choices,
    pasted,
    paste,
    /** Call this after the first render, because the prerendered page has an empty field. */
    restorePasted: () => void (pasted.value = draft.restored ?? ''),
    open: (chosen: ImportInput) => read(chosen, { updates: updates.value }),
    choose: async (change: ImportChoices) => {
      const shown = step.value;
      if (shown.kind === 'preview' && !isWriting()) {
        await read(shown.chosen, { ...choices.value, ...change }, shown.preview.images);
      }
    },
    apply,
    undo,
    startAgain: () => {
      if (isWriting()) return;
      reading.abort();
      [step.value, work.value, refusal.value] = [{ kind: 'start' }, null, null];
    },
  };
}
