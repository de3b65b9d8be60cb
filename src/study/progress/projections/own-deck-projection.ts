/**
 * Maintains the list of the learner's own cards. One card text can produce several cards (clozes, or a reversed card).
 * The last change to each card text wins, so if one device edits a card and another then deletes it, the card stays out
 * of reviews until the learner chooses to keep it.
 */
import { getOwnCardKey, ownCardId } from '#content/own-cards/own-card-id.ts';
import { listPromptVariants } from '#content/own-cards/own-card.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { applyImportedSchedulesToDeck } from './imported-schedules.ts';
import { getLogPosition } from '#study/progress/log/log-position.ts';
import type { Projection } from './projection.ts';
import type { OwnDeckRow } from './rows.ts';
import type { FieldTexts } from '#study/progress/writing/writing.ts';

export const ownDeckProjection: Projection<'ownDeck'> = {
  initial: () => ({ groups: [{ version: '', cards: [] }], deleted: [] }),
  on: {
    textsWritten: (row, event) => {
      const deletedKeys = new Set(row.deleted);
      for (const { key, deletes } of event.edits) {
        if (deletes) deletedKeys.add(key);
        else deletedKeys.delete(key);
      }
      const groups = updateGroups(row.groups, event);
      return { ...withLastWritten(row, groups[0]?.cards ?? [], event), groups, deleted: [...deletedKeys] };
    },
    schedulesImported: applyImportedSchedulesToDeck,
  },
};

/** If this event added cards by hand, records them in `lastWritten` and drops the entries from other days. */
function withLastWritten(
  row: OwnDeckRow,
  manuallyAddedIds: readonly string[],
  event: EventOf<'textsWritten'>,
): OwnDeckRow {
  const previousIds = row.groups[0]?.cards ?? [];
  const added = getLogPosition(event);
  // Most cards haven't moved, so comparing by index first avoids searching the list.
  const newIds = manuallyAddedIds.filter((card, index) => card !== previousIds[index] && !previousIds.includes(card));
  if (newIds.length === 0) return row;
  const sameDayEntries = row.lastWritten?.filter((entry) => entry.added?.day === added.day) ?? [];
  return { ...row, lastWritten: [...sameDayEntries, ...newIds.map((card) => ({ card, added }))] };
}

/**
 * Returns the groups after the edits. An edited text's cards keep their position, and a new text's go at the end of its
 * group. The first group holds the cards added by hand, and the rest hold one import each, latest first.
 */
function updateGroups(
  previousGroups: OwnDeckRow['groups'],
  { edits, version }: EventOf<'textsWritten'>,
): OwnDeckRow['groups'] {
  // Only the `prompt` and `reversed` fields affect which cards a text produces.
  const changedTexts = new Map(
    edits.flatMap(({ key, texts }) => (texts && ('prompt' in texts || 'reversed' in texts) ? [[key, texts]] : [])),
  );
  if (changedTexts.size === 0) return previousGroups;
  const existingIdsByKey = new Map<string, readonly string[]>();
  for (const { cards } of previousGroups) {
    for (const id of cards) {
      const key = getOwnCardKey(id);
      if (changedTexts.has(key)) existingIdsByKey.set(key, [...(existingIdsByKey.get(key) ?? []), id]);
    }
  }
  // The updated cards of a changed text all go where its first card was.
  const replaceCardId = (id: string): string | readonly string[] => {
    const key = getOwnCardKey(id);
    const ids = existingIdsByKey.get(key);
    if (ids === undefined) return id;
    return ids[0] === id ? updateCardIds(key, ids, changedTexts.get(key) ?? {}) : [];
  };
  const groups = previousGroups.map((group) => ({
    ...group,
    cards: existingIdsByKey.size > 0 ? group.cards.flatMap(replaceCardId) : [...group.cards],
  }));
  for (const [key, texts] of changedTexts) {
    if (existingIdsByKey.has(key)) continue;
    // A text with an `import` field goes in that import's group, and any other in the group of cards added by hand.
    const groupVersion = texts.import ? version : '';
    if (!groups.some((group) => group.version === groupVersion)) {
      groups.splice(1, 0, { version: groupVersion, cards: [] });
    }
    groups.find((group) => group.version === groupVersion)?.cards.push(...updateCardIds(key, [], texts));
  }
  return groups;
}

/**
 * Returns a text's card IDs after an edit. An edit only contains the fields that it changes, so cards that depend on
 * the other fields are kept.
 */
function updateCardIds(
  key: string,
  previousIds: readonly string[],
  { prompt, reversed }: FieldTexts,
): readonly string[] {
  const backId = ownCardId(key, 'back');
  const ids =
    prompt === undefined
      ? previousIds.filter((id) => id !== backId)
      : listPromptVariants(prompt).map((variant) => ownCardId(key, variant));
  // The reversed card exists if the edit turns `reversed` on, or leaves it alone and the card existed before.
  return (reversed === undefined ? previousIds.includes(backId) : reversed !== '') ? [...ids, backId] : ids;
}
