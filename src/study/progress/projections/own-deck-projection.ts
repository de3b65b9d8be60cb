/**
 * Keeps the list of the learner's own cards. It follows the last change to each text, so a card that one device has
 * deleted after another has changed it stays out of the reviews until the learner chooses to keep it.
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
      const deleted = new Set(row.deleted);
      for (const { key, deletes } of event.edits) {
        if (deletes) deleted.add(key);
        else deleted.delete(key);
      }
      const groups = groupsAfter(row.groups, event);
      return { ...withLastWritten(row, groups[0]?.cards ?? [], event), groups, deleted: [...deleted] };
    },
    schedulesImported: applyImportedSchedulesToDeck,
  },
};

function withLastWritten(row: OwnDeckRow, written: readonly string[], event: EventOf<'textsWritten'>): OwnDeckRow {
  const before = row.groups[0]?.cards ?? [];
  const added = getLogPosition(event);
  const fresh = written.filter((card, index) => card !== before[index] && !before.includes(card));
  if (fresh.length === 0) return row;
  const earlier = row.lastWritten?.filter((each) => each.added?.day === added.day) ?? [];
  return { ...row, lastWritten: [...earlier, ...fresh.map((card) => ({ card, added }))] };
}

function groupsAfter(before: OwnDeckRow['groups'], { edits, version }: EventOf<'textsWritten'>): OwnDeckRow['groups'] {
  const changed = new Map(
    edits.flatMap(({ key, texts }) => (texts && ('prompt' in texts || 'reversed' in texts) ? [[key, texts]] : [])),
  );
  if (changed.size === 0) return before;
  const known = new Map<string, readonly string[]>();
  for (const { cards } of before) {
    for (const id of cards) {
      const key = getOwnCardKey(id);
      if (changed.has(key)) known.set(key, [...(known.get(key) ?? []), id]);
    }
  }
  // The cards of a changed text take the place of its first card.
  const renewed = (id: string): string | readonly string[] => {
    const key = getOwnCardKey(id);
    const ids = known.get(key);
    if (ids === undefined) return id;
    return ids[0] === id ? cardsAfter(key, ids, changed.get(key) ?? {}) : [];
  };
  const groups = before.map((group) => ({
    ...group,
    cards: known.size > 0 ? group.cards.flatMap(renewed) : [...group.cards],
  }));
  for (const [key, texts] of changed) {
    if (known.has(key)) continue;
    const name = texts.import ? version : '';
    if (!groups.some((group) => group.version === name)) groups.splice(1, 0, { version: name, cards: [] });
    groups.find((group) => group.version === name)?.cards.push(...cardsAfter(key, [], texts));
  }
  return groups;
}

/** An edit holds only the fields that it changes, so the other cards of the text stay. */
function cardsAfter(key: string, before: readonly string[], { prompt, reversed }: FieldTexts): readonly string[] {
  const back = ownCardId(key, 'back');
  const ids =
    prompt === undefined
      ? before.filter((id) => id !== back)
      : listPromptVariants(prompt).map((part) => ownCardId(key, part));
  return (reversed === undefined ? before.includes(back) : reversed !== '') ? [...ids, back] : ids;
}
