/**
 * Builds the preview of an Anki package off the main thread, and stores its images. This worker is only fetched when
 * the learner first imports a package. The pages' content security policy forbids WebAssembly, but it doesn't apply to
 * a worker that's loaded from a file.
 */
import { failed, type Result } from '#base/result.ts';
import type { CardImage } from '#device/storage/image-file.ts';
import { type ImageError, openImageStore } from '#device/storage/image-store.ts';
import { createLogReader } from '#device/storage/log-reader.ts';
import { readNamedImage, readNamedImages, type NamedImage } from '#device/storage/named-images.ts';
import { previewCards, type PreviewResult } from './import/cards-preview.ts';
import type { PreviewRequest } from './import/text-requests.ts';
import { createProgressReporter, sendPreviewChunks, type WorkerReply } from './import/worker-replies.ts';
import { openArchive, type PackageError } from './package/archive.ts';
import { loadSqlite } from './package/anki-database.ts';
import { type PackageReadOptions, readPackage, toPackageError } from './package/read-package.ts';

export type PackageRequest =
  | PreviewRequest<PackageReadOptions>
  /** Reads one image from the package, for display. */
  | { readonly kind: 'show'; readonly file: Blob; readonly name: string }
  /** Saves these images from the package to the image database. */
  | { readonly kind: 'store'; readonly file: Blob; readonly images: readonly NamedImage[]; readonly database: string };

/** The final result of each kind of request. */
export interface PackageResults {
  /** The planned texts and warnings are missing from this, because they've already been sent in chunks. */
  readonly preview: PreviewResult<PackageError>;
  readonly show: CardImage | undefined;
  /** The IDs of the images that weren't already stored. */
  readonly store: Result<readonly string[], PackageError | ImageError>;
}

const reply = (message: WorkerReply<PackageResults[keyof PackageResults]>): void => postMessage(message);
const onProgress = createProgressReporter(reply);

async function handleRequest(request: PackageRequest): Promise<PackageResults[keyof PackageResults]> {
  if (request.kind === 'preview') {
    const { reading, planning, database } = request;
    // Load SQLite first, so that a failed download isn't reported as a damaged package.
    await loadSqlite();
    const log = createLogReader(database);
    return sendPreviewChunks(
      await previewCards((report) => readPackage(reading, report), planning, log, onProgress),
      reply,
    );
  }
  if (request.kind === 'show') return readNamedImage(request.name, (await openArchive(request.file)).readMediaFile);
  try {
    const { readMediaFile } = await openArchive(request.file);
    return await openImageStore(request.database).add(readNamedImages(request.images, readMediaFile, onProgress));
  } catch (error) {
    return failed(toPackageError(error));
  }
}

// A rejected promise in a worker doesn't reach the page, but an error passed to `reportError` does.
addEventListener('message', ({ data }: MessageEvent<PackageRequest>) => {
  handleRequest(data).then((answer) => reply({ kind: 'done', answer }), reportError);
});
