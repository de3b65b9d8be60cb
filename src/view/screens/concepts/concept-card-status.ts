/** Works out and formats the status of each card on a concept's page. */
import type { DeckCard } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { CardHistory } from '#study/scheduling/card-history.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type CardStatus, getCardStatus } from '#study/cards/card-status.ts';
import { describeDueStatus } from '#study/planner/return-days.ts';

export interface CardWithStatus {
  readonly card: DeckCard;
  /** The learner's stored progress on the card, if there is any. */
  readonly row: CardRow | undefined;
  readonly status: CardStatus;
  /** The card's grades. Empty if it has no row, or if the grades were given for an earlier major revision. */
  readonly history: CardHistory;
}

export function toCardWithStatus(
  card: DeckCard,
  row: CardRow | undefined,
  today: StudyDay,
  history: CardHistory = [],
): CardWithStatus {
  return {
    card,
    row,
    status: getCardStatus(card, row, today),
    history: row && row.major >= getMajorRevision(card) ? history : [],
  };
}

export const formatRecallPercent = (fraction: number): string => `${Math.round(fraction * 100)}\u00a0%`;

/** Returns "not seen yet", "suspended", or a started card's estimated recall, preceded by when it's due if that's known. */
export function formatConceptCardStatus(
  { status, row }: Pick<CardWithStatus, 'status' | 'row'>,
  collection: Collection | null,
): string {
  switch (status.kind) {
    case 'new':
      return 'not seen yet';
    case 'suspended':
      return 'suspended';
    case 'learning':
      return `${collection && row ? `${describeDueStatus(collection, row)} · ` : ''}${formatRecallPercent(status.recall)} chance of remembering`;
  }
}

/** Returns a summary such as "2 not seen yet, 1 started, 1 suspended". */
export function formatStatusCounts(cards: readonly CardWithStatus[]): string {
  const labels = { new: 'not seen yet', learning: 'started', suspended: 'suspended' } as const;
  return (['new', 'learning', 'suspended'] as const)
    .map((kind) => ({ kind, count: cards.filter(({ status }) => status.kind === kind).length }))
    .filter(({ count }) => count > 0)
    .map(({ kind, count }) => `${count} ${labels[kind]}`)
    .join(', ');
}
