/** Has a worker make the preview of a source of any kind. It writes nothing. */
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
  /** The names of a package's decks that the learner does not want. */
  readonly leftOutDecks?: readonly string[];
}

/** `noTextReader` means that the code which reads tables and Markdown could not be downloaded. */
export type SourcePreviewError = PackageReaderError | TextImportError | 'noTextReader';

export interface SourcePreviewOptions {
  /** The pictures that an earlier reading of this source has found. */
  readonly knownImages: readonly NamedImage[];
  readonly onProgress: (fraction: number) => void;
  /** Ends the worker. What comes back then means nothing. */
  readonly signal: AbortSignal;
}

type Preview = PreviewResult<SourcePreviewError>;

export async function previewSource(
  services: Services,
  source: ImportSource,
  choices: SourceChoices,
  listeners: SourcePreviewOptions,
): Promise<Preview> {
  // A worker cannot upgrade the database or rebuild its rows, so the page reads from it first.
  const opened = await services.progress.row('settings', 'all');
  if (!opened.ok) return opened;
  const courseCards = (await services.content.deck()).cards.map(({ id }) => id);
  const now = services.clock.now();
  const planning = { name: source.name, now, version: createVersionId(services), choices, courseCards };
  const { knownImages } = listeners;
  if (source.kind !== 'package') {
    const request = { reading: { kind: source.kind, files: source.files, choices, knownImages, now }, planning };
    const previewed = await previewInWorker(request, source.medium, listeners);
    return previewed ?? previewOnThisThread(request, source.medium, services.progress, listeners);
  }
  let parts: readonly PreviewChunk[] = [];
  const reading = { file: source.file, leftOutDecks: choices.leftOutDecks ?? [], knownImages, now };
  const rest = await askPackageWorker(
    { kind: 'preview', reading, planning, database: storageName('database') },
    { ...listeners, onParts: (all) => (parts = all) },
  );
  return rest ? mergePreviewChunks(rest, parts) : failed('noReader');
}

const startImportWorker = (): TypedWorker<ImportRequest, ImportReply> =>
  new Worker(new URL('../../workers/import-worker.ts', import.meta.url), { type: 'module' });

/** Resolves with `null` if the worker fails. */
const previewInWorker = (
  request: TextPreviewRequest,
  medium: ReadMediaFile,
  { onProgress, signal }: SourcePreviewOptions,
) =>
  askStorageWorker<ImportRequest, ImportReply, Preview>(startImportWorker, (worker, resolve) => {
    const parts: PreviewChunk[] = [];
    let sending: Promise<void> = Promise.resolve();
    const giveUp = (): void => resolve(failed('unreadable'));
    if (signal.aborted) return giveUp();
    signal.addEventListener('abort', giveUp);
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'progress') onProgress(data.fraction);
      else if (data.kind === 'part') parts.push(data);
      else if (data.kind === 'done') resolve(mergePreviewChunks(data.answer, parts));
      else {
        sending = sending
          .then(() => medium(data.name, data.mostBytes))
          .then((bytes) => worker.postMessage({ kind: 'medium', bytes }), giveUp);
      }
    });
    worker.postMessage({ kind: 'preview', database: storageName('database'), ...request });
  });

async function previewOnThisThread(
  request: TextPreviewRequest,
  medium: ReadMediaFile,
  log: LogReader,
  { onProgress }: SourcePreviewOptions,
): Promise<Preview> {
  const reader = await import('#device/workers/import/text-preview.ts').catch(() => undefined);
  if (!reader) return failed('noTextReader');
  try {
    return await reader.previewText(request, medium, log, createYielder(onProgress));
  } catch (error) {
    // A picture was moved after it was chosen.
    if (error instanceof DOMException) return failed('unreadable');
    throw error;
  }
}
