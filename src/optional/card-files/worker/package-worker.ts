/**
 * Builds the preview of an Anki package off the main thread, and stores its images. This worker is only fetched when
 * the learner first imports a package. The pages' content security policy forbids WebAssembly, but it doesn't apply to
 * a worker that's loaded from a file.
 */
import { failed, type Result } from '#base/result.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';
import { type ImageError, openImageStore } from '#device/storage/images/image-store.ts';
import { createLogReader } from '#device/storage/log/log-reader.ts';
import { readNamedImage, readNamedImages, type NamedImage } from '#device/storage/images/named-images.ts';
import { type Reporter, serveTasks } from '#device/workers/serve-tasks.ts';
import { previewCards, type PreviewResult } from './import/cards-preview.ts';
import type { PreviewRequest } from './import/text-requests.ts';
import { createProgressReporter } from '#device/workers/progress-reporter.ts';
import { type PreviewReport, sendPreviewChunks } from './import/worker-replies.ts';
import { openArchive, type PackageError } from './package/archive.ts';
import { loadSqlite } from './package/anki-database.ts';
import { type PackageReadOptions, readPackage, toPackageError } from './package/read-package.ts';

/** The planned texts and warnings are missing from the answer, because they've already been reported in chunks. */
async function preview(
  { reading, planning, database }: PreviewRequest<PackageReadOptions>,
  { report }: Reporter<PreviewReport>,
): Promise<PreviewResult<PackageError>> {
  // Load SQLite first, so that a failed download isn't reported as a damaged package.
  await loadSqlite();
  const result = await previewCards(
    (onProgress) => readPackage(reading, onProgress),
    planning,
    createLogReader(database),
    createProgressReporter(report),
  );
  return sendPreviewChunks(result, report);
}

async function readImage({
  file,
  name,
}: {
  readonly file: Blob;
  readonly name: string;
}): Promise<CardImage | undefined> {
  return readNamedImage(name, (await openArchive(file)).readMediaFile);
}

/** Saves images from the package to the image database, and returns the IDs of those that weren't already stored. */
async function storeImages(
  {
    file,
    images,
    database,
  }: { readonly file: Blob; readonly images: readonly NamedImage[]; readonly database: string },
  { report }: Reporter<number>,
): Promise<Result<readonly string[], PackageError | ImageError>> {
  try {
    const { readMediaFile } = await openArchive(file);
    return await openImageStore(database).add(readNamedImages(images, readMediaFile, createProgressReporter(report)));
  } catch (error) {
    return failed(toPackageError(error));
  }
}

const tasks = { preview, readImage, storeImages };
export type PackageTasks = typeof tasks;
serveTasks(tasks);
