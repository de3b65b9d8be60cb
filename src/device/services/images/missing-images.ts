import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';

/** How many pictures the learner's cards show that this device does not have, or 0 if its storage cannot be read. */
export async function countMissingImages({ images, progress }: Pick<Services, 'images' | 'progress'>): Promise<number> {
  const rows = await progress.rows('ownCard');
  const shown = collectCardImageIds(rows.ok ? rows.value.filter(hasWritingContent) : []);
  if (shown.size === 0) return 0;
  const sizes = await images.sizes();
  return sizes.ok ? [...shown].filter((id) => !sizes.value.has(id)).length : 0;
}
