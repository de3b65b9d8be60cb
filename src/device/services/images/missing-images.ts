import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';

/**
 * Counts the images that the learner's cards use but that aren't on this device. Returns 0 if storage can't be read.
 */
export async function countMissingImages({ images, progress }: Pick<Services, 'images' | 'progress'>): Promise<number> {
  const rows = await progress.rows('ownCard');
  const usedIds = collectCardImageIds(rows.ok ? rows.value.filter(hasWritingContent) : []);
  if (usedIds.size === 0) return 0;
  const sizes = await images.sizes();
  return sizes.ok ? [...usedIds].filter((id) => !sizes.value.has(id)).length : 0;
}
