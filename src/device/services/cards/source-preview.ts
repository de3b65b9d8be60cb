/** Builds the import preview for any kind of source, in a worker if possible. It doesn't write anything. */
import { failed } from '#base/result.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import type { Services } from '#device/services/services.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { NamedImage, ReadMediaFile } from '#device/storage/named-images.ts';
import type { ImportReply, ImportRequest } from '#device/workers/import-worker.ts';
import { type PreviewChunk, mergePreviewChunks } from '#device/workers/import/preview-chunks.ts';
import type { CardsPreview, PlanChoices, PreviewResult } from '#device/workers/import/cards-preview.ts';
import type { TableGuesses, TextChoices, TextImportError } from '#device/workers/import/text-cards.ts';
import type { TextPreviewRequest } from '#device/workers/import/text-preview.ts';
import { askStorageWorker } from '../ask-storage-worker.ts';
import type { TypedWorker } from '../ask-worker.ts';
import type { ImportSource } from './import-source.ts';
import { askPackageWorker, type PackageReaderError } from './package-service.ts';
import { createYielder } from './time-slicing.ts';

export type { CardsPreview, TableGuesses };

export interface SourceChoices extends TextChoices, PlanChoices {
  /** The names of the decks in an Anki package that the learner has excluded. */
  readonly leftOutDecks?: readonly string[];
}

/** `noTextReader` means that the parser for tables and Markdown couldn't be downloaded. */
export type SourcePreviewError = PackageReaderError | TextImportError | 'noTextReader';

export interface SourcePreviewOptions {
  /** The images that were found the last time this source was read. */
  readonly knownImages: readonly NamedImage[];
  readonly onProgress: (fraction: number) => void;
  /** Terminates the worker. After an abort, ignore the result. */
  readonly signal: AbortSignal;
}

type SourcePreviewResult = PreviewResult<SourcePreviewError>;

export async function previewSource(
  services: Services,
  source: ImportSource,
  choices: SourceChoices,
  options: SourcePreviewOptions,
): Promise<SourcePreviewResult> {
  // A worker can't upgrade the database or rebuild its rows. Reading on the main thread first does both, if needed.
  const settingsResult = await services.progress.row('settings', 'all');
  if (!settingsResult.ok) return settingsResult;
  const courseCardIds = (await services.content.deck()).cards.map(({ id }) => id);
  const now = services.clock.now();
  const planning = { name: source.name, now, version: createVersionId(services), choices, courseCards: courseCardIds };
  const { knownImages } = options;
  if (source.kind !== 'package') {
    const request = { reading: { kind: source.kind, files: source.files, choices, knownImages, now }, planning };
    const workerPreview = await previewInWorker(request, source.readMediaFile, options);
    return workerPreview ?? previewOnMainThread(request, source.readMediaFile, services.progress, options);
  }
  let chunks: readonly PreviewChunk[] = [];
  const reading = { file: source.file, leftOutDecks: choices.leftOutDecks ?? [], knownImages, now };
  const previewResult = await askPackageWorker(
    { kind: 'preview', reading, planning, database: storageName('database') },
    { ...options, onChunks: (allChunks) => (chunks = allChunks) },
  );
  return previewResult ? mergePreviewChunks(previewResult, chunks) : failed('noReader');
}

const startImportWorker = (): TypedWorker<ImportRequest, ImportReply> =>
  new Worker(new URL('../../workers/import-worker.ts', import.meta.url), { type: 'module' });

/** Resolves with `null` if the worker is unavailable or fails. */
const previewInWorker = (
  request: TextPreviewRequest,
  readMediaFile: ReadMediaFile,
  { onProgress, signal }: SourcePreviewOptions,
) =>
  askStorageWorker<ImportRequest, ImportReply, SourcePreviewResult>(startImportWorker, (worker, resolve) => {
    const chunks: PreviewChunk[] = [];
    // Media files are sent one at a time, in the order that the worker asked for them.
    let sendQueue: Promise<void> = Promise.resolve();
    const giveUp = (): void => resolve(failed('unreadable'));
    if (signal.aborted) return giveUp();
    signal.addEventListener('abort', giveUp);
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'progress') onProgress(data.fraction);
      else if (data.kind === 'part') chunks.push(data);
      else if (data.kind === 'done') resolve(mergePreviewChunks(data.answer, chunks));
      else {
        // The worker is asking for a media file.
        sendQueue = sendQueue
          .then(() => readMediaFile(data.name, data.mostBytes))
          .then((bytes) => worker.postMessage({ kind: 'medium', bytes }), giveUp);
      }
    });
    worker.postMessage({ kind: 'preview', database: storageName('database'), ...request });
  });

async function previewOnMainThread(
  request: TextPreviewRequest,
  readMediaFile: ReadMediaFile,
  log: LogReader,
  { onProgress }: SourcePreviewOptions,
): Promise<SourcePreviewResult> {
  const previewModule = await import('#device/workers/import/text-preview.ts').catch(() => undefined);
  if (!previewModule) return failed('noTextReader');
  try {
    return await previewModule.previewText(request, readMediaFile, log, createYielder(onProgress));
  } catch (error) {
    // An image file was moved after it was selected.
    if (error instanceof DOMException) return failed('unreadable');
    throw error;
  }
}
