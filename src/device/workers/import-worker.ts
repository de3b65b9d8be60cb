/**
 * Builds the import preview of a table, JSON or Markdown files off the main thread. The worker reads the log itself,
 * but asks the page for each image file that a card refers to.
 */
import { createLogReader } from '#device/storage/log-reader.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
import { type PreviewChunk, sendPreviewChunks } from './import/preview-chunks.ts';
import type { PreviewResult } from './import/cards-preview.ts';
import type { TextImportError } from './import/text-cards.ts';
import { previewText, type TextPreviewRequest } from './import/text-preview.ts';

type MediaFileBytes = Awaited<ReturnType<ReadMediaFile>>;

export type ImportRequest =
  | ({ readonly kind: 'preview'; readonly database: string } & TextPreviewRequest)
  /** The page's response when the worker asks for a media file. */
  | { readonly kind: 'medium'; readonly bytes: MediaFileBytes };

export type ImportReply =
  | { readonly kind: 'progress'; readonly fraction: number }
  /** Asks the page for a media file of at most `mostBytes` bytes. */
  | { readonly kind: 'medium'; readonly name: string; readonly mostBytes: number }
  | PreviewChunk
  /** The preview's planned texts and warnings are missing from this, because they've already been sent in chunks. */
  | { readonly kind: 'done'; readonly answer: PreviewResult<TextImportError> };

const reply = (message: ImportReply): void => postMessage(message);

let lastReportedFraction = 0;
/** Throttles progress reports to one per 1%. */
async function reportProgress(fraction: number): Promise<void> {
  if (fraction - lastReportedFraction >= 0.01) reply({ kind: 'progress', fraction: (lastReportedFraction = fraction) });
}

/** A queue of resolvers. The page responds to media requests in the order they were sent. */
const pendingMediaRequests: ((bytes: MediaFileBytes) => void)[] = [];
const readMediaFile: ReadMediaFile = (name, mostBytes) =>
  new Promise((resolve) => {
    pendingMediaRequests.push(resolve);
    reply({ kind: 'medium', name, mostBytes });
  });

// A rejected promise in a worker doesn't reach the page, but an error passed to `reportError` does.
addEventListener('message', ({ data }: MessageEvent<ImportRequest>) => {
  if (data.kind === 'medium') return pendingMediaRequests.shift()?.(data.bytes);
  previewText(data, readMediaFile, createLogReader(data.database), reportProgress)
    .then((preview) => reply({ kind: 'done', answer: sendPreviewChunks(preview, reply) }))
    .catch(reportError);
});
