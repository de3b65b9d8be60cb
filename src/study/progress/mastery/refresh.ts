/** Forgetting never takes mastery away. It flags the concept as needing a refresh instead. */
import type { DeckCard } from '#content/compiled.ts';
import { isOftenMissed } from '#study/progress/memory/often-missed.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { MAX_DAYS_OVERDUE } from '#study/scheduling/remembered-spans.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { isCardStarted } from './cards-part.ts';

/**
 * Lists a concept's cards that are often missed or long overdue, if they're at least half of its started cards.
 * Suspended cards are left out, because reviewing can't clear them.
 */
export function listCardsToRefresh(
  conceptCards: readonly DeckCard[],
  rows: ReadonlyMap<string, CardRow>,
  today: StudyDay,
): readonly CardRow[] {
  const startedRows = conceptCards.flatMap((card) => {
    const row = rows.get(card.id);
    return row && !row.isSuspended && isCardStarted(card, row) ? row : [];
  });
  const fadedRows = startedRows.filter((row) => isOftenMissed(row) || today - (row.dueDay ?? today) > MAX_DAYS_OVERDUE);
  return 2 * fadedRows.length >= startedRows.length ? fadedRows : [];
}
