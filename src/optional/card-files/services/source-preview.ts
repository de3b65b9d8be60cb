/** Builds the import preview for any kind of source, in a worker. It doesn't write anything. */
import { failed } from '#base/result.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { callWorker } from '#device/services/call-worker.ts';
import { restartIfFrozen } from '#device/services/restart-if-frozen.ts';
import type { Services } from '#device/services/services.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { NamedImage } from '#device/storage/images/named-images.ts';
import type { PlanChoices, PreviewResult } from '#optional/card-files/worker/import/cards-preview.ts';
import type { MarkdownChoices } from '#optional/card-files/rules/markdown/markdown-cards.ts';
import type { TextImportError } from '#optional/card-files/worker/import/text-cards.ts';
import {
  mergePreviewChunks,
  type PreviewChunk,
  type PreviewReport,
} from '#optional/card-files/worker/import/worker-replies.ts';
import type { PackageError } from '#optional/card-files/worker/package/archive.ts';
import type { ImportSource } from './import-source.ts';
import { type ImportWorkerError, startPackageWorker, startTextWorker } from './import-workers.ts';

export interface SourceChoices extends MarkdownChoices, PlanChoices {
  /** The names of the decks in an Anki package that the learner has excluded. */
  readonly leftOutDecks?: readonly string[];
}

export type SourcePreviewError = PackageError | TextImportError | ImportWorkerError;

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
  const { leftOutDecks = [] } = choices;
  const request = { planning, database: storageName('database') };

  const callPreviewTask = (
    report: (report: PreviewReport) => void,
    signal: AbortSignal,
  ): Promise<SourcePreviewResult | null> => {
    if (source.kind === 'package') {
      const reading = { file: source.file, leftOutDecks, knownImages, now };
      return callWorker(startPackageWorker, 'preview', { ...request, reading }, { report }, signal);
    }
    const reading = { kind: source.kind, files: source.files, choices, knownImages, now };
    const ask = ([name, maxBytes]: [string, number]) => source.readMediaFile(name, maxBytes);
    // The call only rejects if a media file can't be read.
    return callWorker(startTextWorker, 'preview', { ...request, reading }, { report, ask }, signal).catch(() =>
      failed('unreadable' as const),
    );
  };
  const result = await restartIfFrozen(async (signal) => {
    const chunks: PreviewChunk[] = [];
    const preview = await callPreviewTask(
      (report) => (typeof report === 'number' ? options.onProgress(report) : chunks.push(report)),
      signal,
    );
    return preview && mergePreviewChunks(preview, chunks);
  }, options.signal);
  return result ?? failed('noReader');
}
