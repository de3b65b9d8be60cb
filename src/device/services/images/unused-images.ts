import { ok, type Result } from '#base/result.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { serialiseAllDrafts } from '#device/services/device/drafts.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { runInterruptibleAction } from '#device/storage/interruptible.ts';
import type { Services } from '../services.ts';
import type { ImageError } from './image-service.ts';

/** Removes those of these pictures that neither a card nor a draft names, and returns how many they were. */
export async function removeUnusedImages(
  { images, progress }: Pick<Services, 'images' | 'progress'>,
  ids: readonly string[],
): Promise<Result<number, StorageError | ImageError>> {
  if (ids.length === 0) return ok(0);
  return runInterruptibleAction(async () => {
    // A draft that is saved in the meantime becomes a card, so the drafts are read first.
    const inDrafts = new Set(findImageIds(serialiseAllDrafts()));
    const rows = await progress.rows('ownCard');
    if (!rows.ok) return rows;
    const onCards = collectCardImageIds(rows.value.filter(hasWritingContent));
    const unused = ids.filter((id) => !onCards.has(id) && !inDrafts.has(id));
    const removed = await images.remove(unused);
    return removed.ok ? ok(unused.length) : removed;
  });
}
