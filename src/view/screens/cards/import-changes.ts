/** What can be done to an import as a whole. Every change can be undone. */
import { computeChecksum } from '#base/checksum.ts';
import { formatCount } from '#base/plural.ts';
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { buildDeckNamedEvent, formatNumberedName, getStoredDeckName } from '#study/progress/decks/deck-naming.ts';
import {
  type DeckImport,
  buildImportChangedEvents,
  listExclusiveImportKeys,
  findImportLabel,
} from '#study/progress/decks/imports.ts';
import { buildDeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import { type CardList, type ListedCard, getOwnCardWritings } from '#device/services/cards/card-list.ts';
import type { CardChange } from './card-changes.ts';
import { getImportDeckName } from './named-decks.ts';

export const listImportCards = ({ keys }: DeckImport, { own }: CardList): readonly ListedCard[] =>
  own.filter(({ card, isDeleted }) => !isDeleted && keys.has(getOwnCardKey(card.id)));

export interface ImportRemoval extends CardChange {
  readonly deleted: readonly ListedCard[];
  /** How many of its cards stay, because another import holds them too. */
  readonly sharedCount: number;
}

export function buildRemovalChange(removed: DeckImport, list: CardList): ImportRemoval {
  const cards = listImportCards(removed, list);
  const ownKeys = new Set(listExclusiveImportKeys(removed, list.imports));
  const deleted = cards.filter(({ card }) => ownKeys.has(getOwnCardKey(card.id)));
  const writings = getOwnCardWritings(deleted);
  const withCards = deleted.length > 0 ? ` and ${formatCount(deleted.length, 'card')}` : '';
  return {
    deleted,
    sharedCount: cards.length - deleted.length,
    label: 'Remove',
    done: `Removed “${getImportDeckName(removed, list)}”${withCards}.`,
    events: (version) => [
      ...buildTextsWrittenEvents('ownCard', writings.map(buildDeleteEdit), version),
      ...buildImportChangedEvents(removed, version, 'releases', [...removed.keys]),
    ],
    undo: (version) => [
      ...buildTextsWrittenEvents(
        'ownCard',
        writings.map(({ key }) => ({ key, revives: [version] })),
        `${version}-undone`,
      ),
      { kind: 'importUndone', version },
    ],
  };
}

/** The texts of an import by the file that first brought them. */
export function splitImportByFile({ keys, order }: DeckImport, { own }: CardList): readonly DeckImport[] {
  const parts = new Map<string, DeckImport & { readonly keys: Set<string> }>();
  for (const writing of getOwnCardWritings(own).filter(({ key }: WritingRow) => keys.has(key))) {
    const { version = '', text: label = '' } = findImportLabel(writing) ?? {};
    const part = parts.get(version) ?? {
      id: computeChecksum(`part ${version}`),
      label,
      names: [],
      keys: new Set(),
      isJoined: false,
      order,
    };
    part.keys.add(writing.key);
    parts.set(version, part);
  }
  return [...parts.values()];
}

/** If the deck has a stored name, its parts keep that name and are numbered. */
export function buildSplitChange(whole: DeckImport, list: CardList): CardChange {
  const name = getImportDeckName(whole, list);
  const parts = splitImportByFile(whole, list);
  const named = whole.names.length > 0 ? parts : [];
  return {
    label: 'Split',
    done: `Split “${name}” into ${parts.length} decks.`,
    events: (version) => [
      ...buildImportChangedEvents(whole, version, 'releases', [...whole.keys]),
      ...parts.flatMap((part) => buildImportChangedEvents(part, version, 'holds', [...part.keys])),
      ...named.map((part, index) =>
        buildDeckNamedEvent(part, formatNumberedName(getStoredDeckName(whole) ?? name, index + 1), version),
      ),
    ],
    undo: (version) => [{ kind: 'importUndone', version }],
  };
}

export const buildRenameChange = (renamed: DeckImport, name: string): CardChange => ({
  label: 'Save',
  done: `The deck is now called “${name}”.`,
  events: (version) => [buildDeckNamedEvent(renamed, name, version)],
  undo: (version) => [{ kind: 'importUndone', version }],
});
