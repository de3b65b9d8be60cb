import { ok, type Result } from '#base/result.ts';
import type { Deck } from '#content/compiled.ts';
import { isOwnCardId, getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import { writingToOwnCards, type StudyCard } from '#study/cards/study-card.ts';

/** Reads only the texts that are needed for the own cards in `ids`. Deleted cards are omitted. */
export async function readOwnCards(
  progress: ProgressStore,
  deck: Deck,
  ids: readonly string[],
): Promise<Result<ReadonlyMap<string, StudyCard>, StorageError>> {
  const keys = new Set(ids.filter(isOwnCardId).map(getOwnCardKey));
  const cards = new Map<string, StudyCard>();
  for (const row of await Promise.all(Array.from(keys, (key) => progress.row('ownCard', key)))) {
    if (!row.ok) return row;
    if (row.value && hasWritingContent(row.value)) {
      for (const card of writingToOwnCards(row.value, deck)) cards.set(card.id, card);
    }
  }
  return ok(cards);
}
