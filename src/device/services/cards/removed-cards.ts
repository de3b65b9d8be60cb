import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, listCardVariants } from '#content/own-cards/own-card.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';

/** Counts the reviewed cards that a text would stop producing after an edit. A row that can't be read counts too. */
export async function countRemovedReviewedCards(
  progress: ProgressStore,
  key: string,
  before: CardText,
  after: CardText,
): Promise<number> {
  const keptVariants = listCardVariants(after);
  const removedVariants = listCardVariants(before).filter((variant) => !keptVariants.includes(variant));
  const rows = await Promise.all(removedVariants.map((variant) => progress.row('card', ownCardId(key, variant))));
  return rows.filter((row) => !row.ok || row.value?.memory).length;
}
