/** What can be done to an import as a whole. Every change can be undone. */
import { checksumOf } from '#base/checksum.ts';
import { counted } from '#base/plural.ts';
import { keyOfOwnCard } from '#content/own-cards/own-card-id.ts';
import { deckNamed, numberedName, storedNameOf } from '#study/progress/decks/deck-naming.ts';
import { type Import, importChanged, keysOnlyOf, labelOn } from '#study/progress/decks/imports.ts';
import { deletionOf, textsWritten } from '#study/progress/writing/writing-edits.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import { type CardList, type ListedCard, writingsOf } from '#device/services/cards/card-list.ts';
import type { CardChange } from './card-changes.ts';
import { importName } from './named-decks.ts';

export const cardsOf = ({ keys }: Import, { own }: CardList): readonly ListedCard[] =>
  own.filter(({ card, isDeleted }) => !isDeleted && keys.has(keyOfOwnCard(card.id)));

export interface Removal extends CardChange {
  readonly deleted: readonly ListedCard[];
  /** How many of its cards stay, because another import holds them too. */
  readonly spared: number;
}

export function removalOf(removed: Import, list: CardList): Removal {
  const cards = cardsOf(removed, list);
  const ownKeys = new Set(keysOnlyOf(removed, list.imports));
  const deleted = cards.filter(({ card }) => ownKeys.has(keyOfOwnCard(card.id)));
  const writings = writingsOf(deleted);
  const withCards = deleted.length > 0 ? ` and ${counted(deleted.length, 'card')}` : '';
  return {
    deleted,
    spared: cards.length - deleted.length,
    label: 'Remove',
    done: `Removed “${importName(removed, list)}”${withCards}.`,
    events: (version) => [
      ...textsWritten('ownCard', writings.map(deletionOf), version),
      ...importChanged(removed, version, 'releases', [...removed.keys]),
    ],
    undo: (version) => [
      ...textsWritten(
        'ownCard',
        writings.map(({ key }) => ({ key, revives: [version] })),
        `${version}-undone`,
      ),
      { kind: 'importUndone', version },
    ],
  };
}

/** The texts of an import by the file that first brought them. */
export function importsByFile({ keys, order }: Import, { own }: CardList): readonly Import[] {
  const parts = new Map<string, Import & { readonly keys: Set<string> }>();
  for (const writing of writingsOf(own).filter(({ key }: WritingRow) => keys.has(key))) {
    const { version = '', text: label = '' } = labelOn(writing) ?? {};
    const part = parts.get(version) ?? {
      id: checksumOf(`part ${version}`),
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
export function splitOf(whole: Import, list: CardList): CardChange {
  const name = importName(whole, list);
  const parts = importsByFile(whole, list);
  const named = whole.names.length > 0 ? parts : [];
  return {
    label: 'Split',
    done: `Split “${name}” into ${parts.length} decks.`,
    events: (version) => [
      ...importChanged(whole, version, 'releases', [...whole.keys]),
      ...parts.flatMap((part) => importChanged(part, version, 'holds', [...part.keys])),
      ...named.map((part, index) => deckNamed(part, numberedName(storedNameOf(whole) ?? name, index + 1), version)),
    ],
    undo: (version) => [{ kind: 'importUndone', version }],
  };
}

export const renamingOf = (renamed: Import, name: string): CardChange => ({
  label: 'Save',
  done: `The deck is now called “${name}”.`,
  events: (version) => [deckNamed(renamed, name, version)],
  undo: (version) => [{ kind: 'importUndone', version }],
});
