/**
 * Makes the preview of a table or of Markdown files off the main thread. It reads the log itself, and asks the page for
 * each picture that a card names.
 */
import { createLogReader } from '#device/storage/log-reader.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
import { type PreviewChunk, sendPreviewChunks } from './import/preview-chunks.ts';
import type { PreviewResult } from './import/cards-preview.ts';
import type { TextImportError } from './import/text-cards.ts';
import { previewText, type TextPreviewRequest } from './import/text-preview.ts';

type Medium = Awaited<ReturnType<ReadMediaFile>>;

export type ImportRequest =
  | ({ readonly kind: 'preview'; readonly database: string } & TextPreviewRequest)
  | { readonly kind: 'medium'; readonly bytes: Medium };

export type ImportReply =
  | { readonly kind: 'progress'; readonly fraction: number }
  | { readonly kind: 'medium'; readonly name: string; readonly mostBytes: number }
  | PreviewChunk
  | { readonly kind: 'done'; readonly answer: PreviewResult<TextImportError> };

const reply = (message: ImportReply): void => postMessage(message);

let reported = 0;
async function report(fraction: number): Promise<void> {
  if (fraction - reported >= 0.01) reply({ kind: 'progress', fraction: (reported = fraction) });
}

/** The page answers in the order of the questions. */
const waiting: ((bytes: Medium) => void)[] = [];
const medium: ReadMediaFile = (name, mostBytes) =>
  new Promise((resolve) => {
    waiting.push(resolve);
    reply({ kind: 'medium', name, mostBytes });
  });

// A rejected promise in a worker does not reach the page, but an error that is reported like this does.
addEventListener('message', ({ data }: MessageEvent<ImportRequest>) => {
  if (data.kind === 'medium') return waiting.shift()?.(data.bytes);
  previewText(data, medium, createLogReader(data.database), report)
    .then((previewed) => reply({ kind: 'done', answer: sendPreviewChunks(previewed, reply) }))
    .catch(reportError);
});
