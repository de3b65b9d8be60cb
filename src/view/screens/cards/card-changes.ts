/**
 * The changes that can be applied to many cards at once. Each builds the log events that make the change and, if it
 * offers Undo, the events that reverse it.
 */
import { formatCount } from '#base/plural.ts';
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { buildDeleteEdit, buildUndeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import type { ListedCard } from '#study/cards/card-list.ts';

export interface CardChange {
  /** The label on the change's button. */
  readonly label: string;
  /** If set, the learner has to confirm this warning first, because the change can't be undone. */
  readonly warning?: string;
  /** The message to show once the change has been made. */
  readonly doneMessage: string;
  /** Returns the events to write. `version` identifies the change, so `undo` must be given the same one. */
  readonly events: (version: string) => readonly EventBody[];
  /** Returns the events that reverse the change. Absent if the change doesn't offer Undo. */
  readonly undo?: (version: string) => readonly EventBody[];
}

/**
 * Returns the changes that apply to at least one of these cards. Deleted cards can only be restored, and course cards
 * can't be deleted.
 */
export function listCardChanges(
  cards: readonly ListedCard[],
  cardRowsById: ReadonlyMap<string, CardRow>,
): readonly CardChange[] {
  const existingCards = cards.filter(({ isDeleted }) => !isDeleted);
  const selectIds = (predicate: (row: CardRow | undefined) => boolean) =>
    existingCards.map(({ card }) => card.id).filter((id) => predicate(cardRowsById.get(id)));
  const activeIds = selectIds((row) => row?.isSuspended !== true);
  const suspendedIds = selectIds((row) => row?.isSuspended === true);
  const startedIds = selectIds((row) => Boolean(row?.memory));
  const ownTexts = collectOwnTexts(existingCards);
  const deletedTexts = collectOwnTexts(cards.filter(({ isDeleted }) => isDeleted));
  /** Adds the count to a button's label, unless the list has a single card and the change affects only that card. */
  const formatLabel = (verb: string, count: number) =>
    cards.length === 1 && count === 1 ? verb : `${verb} (${formatCount(count, 'card')})`;
  const changes: readonly (CardChange | false)[] = [
    activeIds.length > 0 && {
      label: formatLabel('Suspend', activeIds.length),
      doneMessage: `Suspended ${formatCount(activeIds.length, 'card')}.`,
      events: () => buildCardEvents('cardSuspended', activeIds),
      undo: () => buildCardEvents('cardResumed', activeIds),
    },
    suspendedIds.length > 0 && {
      label: formatLabel('Unsuspend', suspendedIds.length),
      doneMessage: `Unsuspended ${formatCount(suspendedIds.length, 'card')}.`,
      events: () => buildCardEvents('cardResumed', suspendedIds),
      undo: () => buildCardEvents('cardSuspended', suspendedIds),
    },
    startedIds.length > 0 && {
      label: formatLabel('Reset', startedIds.length),
      warning: `This resets ${formatCount(startedIds.length, 'card')} to new. You can’t undo this without a backup.`,
      doneMessage: `Reset ${formatCount(startedIds.length, 'card')}.`,
      events: () => buildCardEvents('cardReset', startedIds),
    },
    ownTexts.cardCount > 0 && {
      label: formatLabel('Delete', ownTexts.cardCount),
      doneMessage: `Deleted ${formatCount(ownTexts.cardCount, 'card')}. To restore ${ownTexts.cardCount === 1 ? 'it' : 'them'} later, open “Deleted cards” below your decks.`,
      events: (version) => buildTextsWrittenEvents('ownCard', ownTexts.writings.map(buildDeleteEdit), version),
      undo: (version) =>
        buildTextsWrittenEvents(
          'ownCard',
          ownTexts.writings.map(({ key }) => ({ key, revives: [version] })),
          `${version}-undone`,
        ),
    },
    deletedTexts.cardCount > 0 && {
      label: formatLabel('Restore', deletedTexts.cardCount),
      doneMessage: `Restored ${formatCount(deletedTexts.cardCount, 'card')}.`,
      events: (version) => buildTextsWrittenEvents('ownCard', deletedTexts.writings.map(buildUndeleteEdit), version),
    },
  ];
  return changes.filter((change) => change !== false);
}

const buildCardEvents = (
  kind: 'cardSuspended' | 'cardResumed' | 'cardReset',
  ids: readonly string[],
): readonly EventBody[] => ids.map((card) => ({ kind, card }));

/**
 * Returns the distinct card texts (`writings`) behind the learner's own cards in this list, and the number of cards
 * that they produce (`cardCount`). One text can produce several cards, one for each direction or cloze, and deleting it
 * deletes them all. Only own cards have a `text` property.
 */
function collectOwnTexts(listedCards: readonly ListedCard[]) {
  const cardsByKey = new Map(
    listedCards.flatMap(({ card }) => ('text' in card ? [[getOwnCardKey(card.id), card] as const] : [])),
  );
  const cards = [...cardsByKey.values()];
  return {
    writings: cards.map(({ writing }) => writing),
    cardCount: cards.reduce((sum, { text }) => sum + listCardVariants(text).length, 0),
  };
}
