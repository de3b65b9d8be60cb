/** A backup whose cards have pictures is a ZIP file, which holds these and the same text as any other backup. */
import { ok, type Result } from '#base/result.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import {
  type ArchiveError,
  openArchiveIfZip,
  buildFileWithImages,
  type FileWithImages,
  type ImageArchive,
  type StoreImagesResult,
  storeArchiveImages,
} from '#device/services/images/image-files.ts';
import type { ImageError } from '#device/services/images/image-service.ts';
import type { Services } from '#device/services/services.ts';
import { readBackupText } from '#device/storage/backup-file.ts';
import { withInterruptionTracking } from './interruptions.ts';
import type { BackupError, BackupSummary, RestoreReport } from './backup-service.ts';

type Dependencies = Pick<Services, 'backup' | 'images'>;
type Outcome<Value> = Promise<Result<Value, BackupError | ImageError | ArchiveError>>;

/** The pictures that the cards of a backup show, but that neither the backup nor this device has. */
export interface MissingBackupImages {
  readonly count: number;
  /** Only an `archive` can hold pictures. A `copy` is one that the app has made by itself. */
  readonly source: 'archive' | 'text' | 'copy';
}

const BACKUP_NAME = /\.jsonl$/i;

export async function createBackupFile({
  backup,
  images,
}: Dependencies): Promise<Result<FileWithImages & { readonly text: string }, BackupError>> {
  const saved = await backup.exportBackup();
  if (!saved.ok) return saved;
  const { name, text } = saved.value;
  const file = await buildFileWithImages(images, findImageIds(text), name, () => text);
  return file.ok ? ok({ ...file.value, text }) : file;
}

const archiveOf = async (file: Blob | string): ReturnType<typeof openArchiveIfZip> =>
  typeof file === 'string' ? ok(undefined) : openArchiveIfZip(file, BACKUP_NAME);

export async function inspectBackupFile(
  { backup, images }: Dependencies,
  file: Blob | string,
): Outcome<BackupSummary & { readonly images: number; readonly absent: MissingBackupImages }> {
  const opened = await archiveOf(file);
  if (!opened.ok) return opened;
  const archive = opened.value;
  const described = await backup.describe(archive?.text ?? file);
  if (!described.ok) return described;
  return ok({
    ...described.value,
    images: archive?.sizes.size ?? 0,
    absent: await absentImages(images, file, archive),
  });
}

export async function restoreBackupFile(
  services: Dependencies,
  file: Blob | string,
  onProgress: (fraction: number) => void,
): Outcome<RestoreReport & { readonly images: StoreImagesResult; readonly absent: MissingBackupImages }> {
  const opened = await archiveOf(file);
  if (!opened.ok) return opened;
  const archive = opened.value;
  const fileName = file instanceof File ? file.name : '';
  const work = { kind: 'restore', fileName, imageIds: [...(archive?.sizes.keys() ?? [])] } as const;
  const restored = await withInterruptionTracking(work, () => restoreBoth(services, file, archive, onProgress));
  return restored.ok ? ok({ ...restored.value, absent: await absentImages(services.images, file, archive) }) : restored;
}

/** The pictures come first, so that a device without room for them stays as it was. */
async function restoreBoth(
  { backup, images }: Dependencies,
  file: Blob | string,
  archive: ImageArchive | undefined,
  onProgress: (fraction: number) => void,
): Outcome<RestoreReport & { readonly images: StoreImagesResult }> {
  const share = archive ? 0.7 : 0;
  const stored = archive
    ? await storeArchiveImages(archive, images, (done) => onProgress(share * done))
    : ok({ added: [], damaged: 0 });
  if (!stored.ok) return stored;
  const restored = await backup.restore(archive?.text ?? file, (done) => onProgress(share + (1 - share) * done));
  if (restored.ok) return ok({ ...restored.value, images: stored.value });
  if (archive) await images.remove(stored.value.added);
  return restored;
}

async function absentImages(
  images: Dependencies['images'],
  file: Blob | string,
  archive: ImageArchive | undefined,
): Promise<MissingBackupImages> {
  const plainSource = typeof file === 'string' ? 'copy' : 'text';
  const source = archive ? 'archive' : plainSource;
  const read = await readBackupText(archive?.text ?? file);
  const text = read.ok ? read.value : '';
  const notInFile = new Set(findImageIds(text).filter((id) => !archive?.sizes.has(id)));
  if (notInFile.size === 0) return { count: 0, source };
  const sizes = await images.sizes();
  const absent = [...notInFile].filter((id) => !(sizes.ok && sizes.value.has(id)));
  if (absent.length === 0) return { count: 0, source };
  // Only now is it worth reading every line, to leave out the pictures that no card shows any more.
  const shown = await (await import('#device/storage/backup-images.ts')).findBackupImageIds(text);
  return { count: absent.filter((id) => shown.has(id)).length, source };
}
