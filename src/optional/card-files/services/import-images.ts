/** Selects, stores and previews an import's images. They're stored before the cards are. */
import { failed, ok, type Result } from '#base/result.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { callWorker } from '#device/services/call-worker.ts';
import { restartIfFrozen } from '#device/services/restart-if-frozen.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';
import type { ImageError, ImageStore } from '#device/storage/images/image-store.ts';
import type { Services } from '#device/services/services.ts';
import {
  readNamedImage,
  readNamedImages,
  type NamedImage,
  type ReadMediaFile,
} from '#device/storage/images/named-images.ts';
import type { ImportPlan } from '#optional/card-files/worker/import/plan-import.ts';
import type { ImportSource } from './import-source.ts';
import { startPackageWorker } from './import-workers.ts';
import type { SourcePreviewError } from './source-preview.ts';

/**
 * An export names each image after its original's ID, but contains a copy without metadata. If this device has the
 * original, the import reads that instead, so that the exported cards still match the learner's own.
 */
export function withStoredOriginals(source: ImportSource, images: ImageStore): ImportSource {
  if (source.kind === 'package') return source;
  const readMediaFile: ReadMediaFile = async (name, maxBytes) => {
    const id = /^([0-9a-f]{32})(?:\.\w+)?$/.exec(name)?.[1];
    const original = id === undefined ? undefined : await images.get(id);
    return original?.ok && original.value ? original.value.bytes : source.readMediaFile(name, maxBytes);
  };
  return { ...source, readMediaFile };
}

/**
 * Returns the images that the plan's cards refer to, without duplicates. Unchanged cards count too, because their
 * images may be missing from the device.
 */
export function selectPlanImages({ texts }: ImportPlan, sourceImages: readonly NamedImage[]): readonly NamedImage[] {
  if (sourceImages.length === 0) return [];
  const sides = texts.flatMap(({ outcome, mine: fieldsBeforeImport }) => {
    const { prompt = '', answer = '' } =
      outcome.kind === 'deleted' ? {} : { ...fieldsBeforeImport, ...outcome.edit?.texts };
    return [prompt, answer];
  });
  const referencedIds = new Set(sides.flatMap(findImageIds));
  // `delete` only returns true the first time it sees an ID, which removes duplicates.
  return sourceImages.filter(({ id }) => referencedIds.delete(id));
}

/** Resolves with the IDs of the images that weren't already on the device. On an error, none of them is stored. */
export async function storeImportImages(
  { images }: Pick<Services, 'images'>,
  source: ImportSource,
  imagesToStore: readonly NamedImage[],
  onProgress: (fraction: number) => void,
): Promise<Result<readonly string[], ImageError | SourcePreviewError>> {
  if (imagesToStore.length === 0) return ok([]);
  const capacityCheck = await images.checkCapacity(new Map(imagesToStore.map(({ id, size }) => [id, size])));
  if (!capacityCheck.ok) return capacityCheck;
  if (source.kind !== 'package') {
    return images
      .add(readNamedImages(imagesToStore, source.readMediaFile, onProgress))
      .catch(() => failed('unreadable' as const));
  }
  const request = { file: source.file, images: imagesToStore, database: storageName('imageDatabase') };
  const result = await restartIfFrozen((signal) =>
    callWorker(startPackageWorker, 'storeImages', request, { report: onProgress }, signal),
  );
  return result ?? failed('noReader');
}

/** Loads an image for the preview straight from the import source, because it hasn't been stored yet. */
export async function loadPreviewImage(source: ImportSource, name: string): Promise<CardImage | undefined> {
  if (source.kind !== 'package') return readNamedImage(name, source.readMediaFile).catch(() => undefined);
  return (await callWorker(startPackageWorker, 'readImage', { file: source.file, name }, undefined)) ?? undefined;
}
