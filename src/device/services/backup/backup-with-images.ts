/** If any cards have images, the backup is a ZIP file that contains the images and the usual backup text. */
import { ok, type Result } from '#base/result.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import {
  openArchiveIfZip,
  buildFileWithImages,
  type FileWithImages,
  type StoreImagesResult,
  storeArchiveImages,
} from '#device/services/images/image-files.ts';
import type { ArchiveError, ImageArchive } from '#device/storage/images/image-archive.ts';
import type { ImageError } from '#device/storage/images/image-store.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { readBackupText } from '#device/storage/backup/backup-file.ts';
import { withInterruptionTracking } from './interruptions.ts';
import type { BackupError, BackupSummary } from './backup-service.ts';
import type { RestoreReport } from '#device/storage/backup/restore-backup.ts';

type Dependencies = Pick<Services, 'backup' | 'images'>;
type BackupResult<Value> = Promise<Result<Value, BackupError | ImageError | ArchiveError>>;

/** Images that a backup's cards refer to, but that are neither in the backup nor on this device. */
export interface MissingBackupImages {
  readonly count: number;
  /**
   * The kind of backup: a ZIP `archive` (the only kind with images), a `text` file, or an automatic snapshot (`copy`).
   */
  readonly source: 'archive' | 'text' | 'copy';
}

const BACKUP_NAME_PATTERN = /\.jsonl$/i;

export interface BackupFile extends Pick<FileWithImages, 'name' | 'content' | 'images'> {
  /** The backup text on its own, even if the file is a ZIP. */
  readonly text: string;
  /** Set if the images couldn't be read or packed, in which case the file only has the text. */
  readonly imageError?: StorageError;
}

/** Builds the backup file. A problem with the images doesn't fail it, because the rest is still worth saving. */
export async function createBackupFile({ backup, images }: Dependencies): Promise<Result<BackupFile, BackupError>> {
  const exportResult = await backup.exportBackup();
  if (!exportResult.ok) return exportResult;
  const { name, text } = exportResult.value;
  const file = await buildFileWithImages(images, findImageIds(text), name, () => [{ name, text }]);
  return ok(file.ok ? { ...file.value, text } : { name, content: text, images: 0, text, imageError: file.error });
}

/** Resolves with `ok(undefined)` if the backup isn't a ZIP file. A string is the text of an automatic snapshot. */
const openBackupArchive = async (file: Blob | string): ReturnType<typeof openArchiveIfZip> =>
  typeof file === 'string' ? ok(undefined) : openArchiveIfZip(file, BACKUP_NAME_PATTERN);

/**
 * Summarises a backup without restoring it. `images` counts the images in the file, and `missingImages` describes those
 * that would still be missing after a restore.
 */
export async function inspectBackupFile(
  { backup, images }: Dependencies,
  file: Blob | string,
): BackupResult<BackupSummary & { readonly images: number; readonly missingImages: MissingBackupImages }> {
  const archiveResult = await openBackupArchive(file);
  if (!archiveResult.ok) return archiveResult;
  const archive = archiveResult.value;
  const summary = await backup.describe(archive?.texts[0] ?? file);
  if (!summary.ok) return summary;
  return ok({
    ...summary.value,
    images: archive?.sizes.size ?? 0,
    missingImages: await findMissingImages(images, await readText(file, archive), file, archive),
  });
}

/**
 * Restores a backup's images and events. `missingImages` describes the images that are still missing afterwards, and
 * `text` is the backup text on its own.
 */
export async function restoreBackupFile(
  services: Dependencies,
  file: Blob | string,
  onProgress: (fraction: number) => void,
): BackupResult<
  RestoreReport & {
    readonly images: StoreImagesResult;
    readonly missingImages: MissingBackupImages;
    readonly text: string;
  }
> {
  const archiveResult = await openBackupArchive(file);
  if (!archiveResult.ok) return archiveResult;
  const archive = archiveResult.value;
  const fileName = file instanceof File ? file.name : '';
  const work = { kind: 'restore', fileName, imageIds: [...(archive?.sizes.keys() ?? [])] } as const;
  const restoreResult = await withInterruptionTracking(work, () =>
    restoreImagesAndEvents(services, file, archive, onProgress),
  );
  if (!restoreResult.ok) return restoreResult;
  const text = await readText(file, archive);
  return ok({
    ...restoreResult.value,
    text,
    missingImages: await findMissingImages(services.images, text, file, archive),
  });
}

/** Stores the images first, so that nothing changes if the device doesn't have enough space for them. */
async function restoreImagesAndEvents(
  { backup, images }: Dependencies,
  file: Blob | string,
  archive: ImageArchive | undefined,
  onProgress: (fraction: number) => void,
): BackupResult<RestoreReport & { readonly images: StoreImagesResult }> {
  // The share of the progress bar that storing the images takes up.
  const imageShare = archive ? 0.7 : 0;
  const storeResult = archive
    ? await storeArchiveImages(archive, images, (fraction) => onProgress(imageShare * fraction))
    : ok({ added: [], damaged: 0 });
  if (!storeResult.ok) return storeResult;
  const restoreResult = await backup.restore(archive?.texts[0] ?? file, (fraction) =>
    onProgress(imageShare + (1 - imageShare) * fraction),
  );
  if (restoreResult.ok) return ok({ ...restoreResult.value, images: storeResult.value });
  // The events weren't restored, so roll back the images.
  if (archive) await images.remove(storeResult.value.added);
  return restoreResult;
}

/** Resolves with an empty string if the file can no longer be read. */
async function readText(file: Blob | string, archive: ImageArchive | undefined): Promise<string> {
  const text = await readBackupText(archive?.texts[0] ?? file);
  return text.ok ? text.value : '';
}

async function findMissingImages(
  images: Dependencies['images'],
  text: string,
  file: Blob | string,
  archive: ImageArchive | undefined,
): Promise<MissingBackupImages> {
  const plainSource = typeof file === 'string' ? 'copy' : 'text';
  const source = archive ? 'archive' : plainSource;
  const idsNotInFile = new Set(findImageIds(text).filter((id) => !archive?.sizes.has(id)));
  if (idsNotInFile.size === 0) return { count: 0, source };
  const sizes = await images.sizes();
  const missingIds = [...idsNotInFile].filter((id) => !(sizes.ok && sizes.value.has(id)));
  if (missingIds.length === 0) return { count: 0, source };
  // Only now is it worth replaying the cards, to exclude images that no card uses any more.
  const { readBackupWritings } = await import('#device/storage/backup/backup-rows.ts');
  const usedIds = collectCardImageIds(await readBackupWritings(text, 'ownCard'));
  return { count: missingIds.filter((id) => usedIds.has(id)).length, source };
}
