/**
 * Makes the preview of an Anki package off the main thread, and stores its pictures. It is fetched only when a learner
 * first imports a package. The pages' policy forbids WebAssembly, but does not apply to a worker that is loaded from a file.
 */
import { failed, type Result } from '#base/result.ts';
import type { YieldWithProgress } from '#study/card-files/limits.ts';
import type { CardImage } from '#device/storage/image-file.ts';
import { type ImageError, openImageStore } from '#device/storage/image-store.ts';
import { createLogReader } from '#device/storage/log-reader.ts';
import { readNamedImage, readNamedImages, type NamedImage } from '#device/storage/named-images.ts';
import { type PreviewChunk, sendPreviewChunks } from './import/preview-chunks.ts';
import { type PlanOptions, previewCards, type PreviewResult } from './import/cards-preview.ts';
import { openArchive, type PackageError } from './package/archive.ts';
import { loadSqlite } from './package/anki-database.ts';
import { type PackageReadOptions, readPackage, toPackageError } from './package/read-package.ts';

interface PreviewRequest {
  readonly kind: 'preview';
  readonly reading: PackageReadOptions;
  readonly planning: PlanOptions;
  readonly database: string;
}

export type PackageRequest =
  | PreviewRequest
  | { readonly kind: 'show'; readonly file: Blob; readonly name: string }
  | { readonly kind: 'store'; readonly file: Blob; readonly images: readonly NamedImage[]; readonly database: string };

/** The last reply to each kind of request. */
export interface PackageResults {
  /** Its texts and remarks have come before, in parts. */
  readonly preview: PreviewResult<PackageError>;
  readonly show: CardImage | undefined;
  /** The ids of the pictures that were new. */
  readonly store: Result<readonly string[], PackageError | ImageError>;
}

export type PackageReply =
  | { readonly kind: 'progress'; readonly fraction: number }
  | PreviewChunk
  | { readonly kind: 'done'; readonly answer: PackageResults[keyof PackageResults] };

const reply = (message: PackageReply): void => postMessage(message);

let reported = 0;
function onProgress(fraction: number): void {
  if (fraction - reported >= 0.01) reply({ kind: 'progress', fraction: (reported = fraction) });
}

async function preview({ reading, planning, database }: PreviewRequest): Promise<PackageResults['preview']> {
  // If SQLite cannot be fetched, that must not look like a damaged package.
  await loadSqlite();
  const read = (pause: YieldWithProgress) => readPackage(reading, (fraction) => void pause(fraction));
  const report: YieldWithProgress = async (fraction) => onProgress(fraction);
  return sendPreviewChunks(await previewCards(read, planning, createLogReader(database), report), reply);
}

async function answerTo(request: PackageRequest): Promise<PackageResults[keyof PackageResults]> {
  if (request.kind === 'preview') return preview(request);
  if (request.kind === 'show') return readNamedImage(request.name, (await openArchive(request.file)).medium);
  try {
    const { medium } = await openArchive(request.file);
    return await openImageStore(request.database).add(readNamedImages(request.images, medium, onProgress));
  } catch (error) {
    return failed(toPackageError(error));
  }
}

// A rejected promise in a worker does not reach the page, but an error that is reported like this does.
addEventListener('message', ({ data }: MessageEvent<PackageRequest>) => {
  answerTo(data).then((answer) => reply({ kind: 'done', answer }), reportError);
});
