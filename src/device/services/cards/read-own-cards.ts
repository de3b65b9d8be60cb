import { ok, type Result } from '#base/result.ts';
import type { Deck } from '#content/compiled.ts';
import { isOwnCardId, getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import type { ProgressStore, StorageError } from '#device/services/study/progress-service.ts';
import { writingToOwnCards, type StudyCard } from './study-card.ts';

/** Reads the texts of the own cards among `ids`, and no others. A card that was deleted is left out. */
export async function readOwnCards(
  progress: ProgressStore,
  deck: Deck,
  ids: readonly string[],
): Promise<Result<ReadonlyMap<string, StudyCard>, StorageError>> {
  const keys = new Set(ids.filter(isOwnCardId).map(getOwnCardKey));
  const cards = new Map<string, StudyCard>();
  for (const row of await Promise.all(Array.from(keys, (key) => progress.row('ownCard', key)))) {
    if (!row.ok) return row;
    if (row.value && hasWritingContent(row.value))
      for (const card of writingToOwnCards(row.value, deck)) cards.set(card.id, card);
  }
  return ok(cards);
}
