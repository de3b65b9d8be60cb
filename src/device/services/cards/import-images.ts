/** Stores the pictures of an import before its cards, and takes them out again. */
import { failed, ok, type Result } from '#base/result.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import type { CardImage, ImageError } from '#device/services/images/image-service.ts';
import type { Services } from '#device/services/services.ts';
import { readNamedImage, readNamedImages, type NamedImage } from '#device/storage/named-images.ts';
import type { ImportPlan } from './import-plan.ts';
import type { ImportSource } from './import-source.ts';
import { askPackageWorker, type PackageReaderError } from './package-service.ts';

export type { NamedImage };

/** The pictures that the cards of a plan name, each once. An unchanged card counts too, because its picture may be lost. */
export function selectPlanImages({ texts }: ImportPlan, found: readonly NamedImage[]): readonly NamedImage[] {
  if (found.length === 0) return [];
  const sides = texts.flatMap(({ outcome, mine }) => {
    const { prompt = '', answer = '' } = outcome.kind === 'deleted' ? {} : { ...mine, ...outcome.edit?.texts };
    return [prompt, answer];
  });
  const wanted = new Set(sides.flatMap(findImageIds));
  return found.filter(({ id }) => wanted.delete(id));
}

/** Resolves with the ids of the pictures that were new. After an error, none of them is stored. */
export async function storeImportImages(
  { images }: Pick<Services, 'images'>,
  source: ImportSource,
  wanted: readonly NamedImage[],
  onProgress: (fraction: number) => void,
): Promise<Result<readonly string[], ImageError | PackageReaderError>> {
  if (wanted.length === 0) return ok([]);
  const room = await images.checkCapacity(new Map(wanted.map(({ id, size }) => [id, size])));
  if (!room.ok) return room;
  if (source.kind !== 'package') {
    return images.add(readNamedImages(wanted, source.medium, onProgress)).catch(() => failed('unreadable' as const));
  }
  const request = { kind: 'store', file: source.file, images: wanted, database: storageName('imageDatabase') } as const;
  return (await askPackageWorker(request, { onProgress })) ?? failed('noReader');
}

/** A picture that is not stored yet, for the preview. */
export async function loadPreviewImage(source: ImportSource, name: string): Promise<CardImage | undefined> {
  if (source.kind !== 'package') return readNamedImage(name, source.medium).catch(() => undefined);
  return (await askPackageWorker({ kind: 'show', file: source.file, name })) ?? undefined;
}
