import { ok, type Result } from '#base/result.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { serialiseAllDrafts } from '#device/services/browser/drafts.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { runInterruptibleAction } from '#device/page-freeze/interruptible.ts';
import type { Services } from '../services.ts';
import type { ImageError } from '#device/storage/images/image-store.ts';

/** Removes any of these images that no card or draft refers to, and returns how many were removed. */
export async function removeUnusedImages(
  { images, progress }: Pick<Services, 'images' | 'progress'>,
  ids: readonly string[],
): Promise<Result<number, StorageError | ImageError>> {
  if (ids.length === 0) return ok(0);
  return runInterruptibleAction(async () => {
    // Read the drafts before the cards, so that a draft that becomes a card in between isn't missed by both reads.
    const draftImageIds = new Set(findImageIds(serialiseAllDrafts()));
    const rows = await progress.rows('ownCard');
    if (!rows.ok) return rows;
    const cardImageIds = collectCardImageIds(rows.value.filter(hasWritingContent));
    const unusedIds = ids.filter((id) => !cardImageIds.has(id) && !draftImageIds.has(id));
    const removeResult = await images.remove(unusedIds);
    return removeResult.ok ? ok(unusedIds.length) : removeResult;
  });
}
