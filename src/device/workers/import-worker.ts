/**
 * Makes the preview of a table or of Markdown files off the main thread. It reads the log itself, and asks the page for
 * each picture that a card names.
 */
import { logReader } from '#device/storage/log-reader.ts';
import type { ReadMedium } from '#device/storage/named-images.ts';
import { type PreviewPart, sendInParts } from './import/preview-chunks.ts';
import type { Previewed } from './import/cards-preview.ts';
import type { TextError } from './import/text-cards.ts';
import { previewText, type TextRequest } from './import/text-preview.ts';

type Medium = Awaited<ReturnType<ReadMedium>>;

export type ImportRequest =
  | ({ readonly kind: 'preview'; readonly database: string } & TextRequest)
  | { readonly kind: 'medium'; readonly bytes: Medium };

export type ImportReply =
  | { readonly kind: 'progress'; readonly fraction: number }
  | { readonly kind: 'medium'; readonly name: string; readonly mostBytes: number }
  | PreviewPart
  | { readonly kind: 'done'; readonly answer: Previewed<TextError> };

const reply = (message: ImportReply): void => postMessage(message);

let reported = 0;
async function report(fraction: number): Promise<void> {
  if (fraction - reported >= 0.01) reply({ kind: 'progress', fraction: (reported = fraction) });
}

/** The page answers in the order of the questions. */
const waiting: ((bytes: Medium) => void)[] = [];
const medium: ReadMedium = (name, mostBytes) =>
  new Promise((resolve) => {
    waiting.push(resolve);
    reply({ kind: 'medium', name, mostBytes });
  });

// A rejected promise in a worker does not reach the page, but an error that is reported like this does.
addEventListener('message', ({ data }: MessageEvent<ImportRequest>) => {
  if (data.kind === 'medium') return waiting.shift()?.(data.bytes);
  previewText(data, medium, logReader(data.database), report)
    .then((previewed) => reply({ kind: 'done', answer: sendInParts(previewed, reply) }))
    .catch(reportError);
});
