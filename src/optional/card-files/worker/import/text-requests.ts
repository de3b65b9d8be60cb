import type { LogReader } from '#device/storage/log-reader.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
import { type PlanOptions, previewCards, type PreviewResult } from './cards-preview.ts';
import { readTextCards, type TextImportError, type TextReadOptions } from './text-cards.ts';
import { createProgressReporter, sendPreviewChunks, type WorkerReply } from './worker-replies.ts';

interface MediaResponse {
  readonly kind: 'medium';
  readonly bytes: Awaited<ReturnType<ReadMediaFile>>;
}

export interface PreviewRequest<ReadOptions> {
  readonly kind: 'preview';
  readonly reading: ReadOptions;
  readonly planning: PlanOptions;
  readonly database: string;
}

export type TextRequest = PreviewRequest<TextReadOptions> | MediaResponse;

/** Previews a table, JSON or Markdown files. The worker reads the log itself, but asks the page for each image. */
export function createTextRequestHandler(
  reply: (message: WorkerReply<PreviewResult<TextImportError>>) => void,
  openLog: (database: string) => LogReader,
): (request: TextRequest) => Promise<void> {
  const pendingMediaRequests: ((bytes: MediaResponse['bytes']) => void)[] = [];
  const readMediaFile: ReadMediaFile = (name, maxBytes) =>
    new Promise((resolve) => {
      pendingMediaRequests.push(resolve);
      reply({ kind: 'medium', name, maxBytes });
    });
  return async (request) => {
    if (request.kind === 'medium') return pendingMediaRequests.shift()?.(request.bytes);
    const preview = await previewCards(
      (onProgress) => readTextCards(request.reading, readMediaFile, onProgress),
      request.planning,
      openLog(request.database),
      createProgressReporter(reply),
    );
    reply({ kind: 'done', answer: sendPreviewChunks(preview, reply) });
  };
}
