/** Builds Quorum's only card export format, which both Anki and Quorum can import. It doesn't include schedules. */
import { MAX_IMPORT_FILE_BYTES, MAX_IMPORT_CARDS } from '#optional/card-files/rules/limits.ts';
import { ownCardToAnkiNote } from '#optional/card-files/rules/export/own-note.ts';
import {
  type AnkiNote,
  DEFAULT_DECK,
  serialiseAnkiNotes,
  SUSPENDED_TAG,
} from '#optional/card-files/rules/export/anki-text-export.ts';
import type { ImageFileNames } from '#optional/card-files/rules/export/side-html.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import type { DeckCard } from '#content/compiled.ts';
import { getOwnCardKey, ownCardId } from '#content/own-cards/own-card-id.ts';
import { type OwnCard, listCardVariants } from '#content/own-cards/own-card.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { ExportedCards, ExportedFile } from '#device/services/optional-features.ts';
import { courseCardToAnkiNote } from './course-note.ts';

type CardRows = ReadonlyMap<string, CardRow>;

export const isWithinImportLimits = (cardCount: number, files: readonly ExportedFile[]): boolean =>
  cardCount <= MAX_IMPORT_CARDS && new Blob(files.map(({ text }) => text)).size <= MAX_IMPORT_FILE_BYTES;

/**
 * Prepares cards for export as Anki notes. Every note gets a Quorum-specific GUID, so Anki updates the notes from an
 * earlier export and leaves all others alone. `rows` is keyed by card ID.
 */
export function exportCards(
  cards: readonly (DeckCard | OwnCard)[],
  rows: CardRows,
  deckNamesByCard: ReadonlyMap<string, string> = new Map(),
): ExportedCards {
  const getDeck = ({ id }: DeckCard | OwnCard): string => deckNamesByCard.get(id) ?? DEFAULT_DECK;
  const ownCardsByKey = new Map(cards.flatMap((card) => ('text' in card ? [[getOwnCardKey(card.id), card]] : [])));
  const ownTexts = Array.from(ownCardsByKey.values(), ({ text }) => text);
  const courseNotes = cards.flatMap((card) =>
    'text' in card ? [] : { ...courseCardToAnkiNote(card, rows.get(card.id)), deck: getDeck(card) },
  );
  const buildOwnNote = (key: string, card: OwnCard, fileNames: ImageFileNames): AnkiNote => {
    const tags = [...card.text.tags, ...listSuspensionTags(card, rows)];
    return { ...ownCardToAnkiNote(key, { ...card.text, tags }, fileNames), deck: getDeck(card) };
  };
  const baseName = toFileBaseName(cards.map(getDeck));
  return {
    name: `${baseName}.txt`,
    buildFiles: (fileNames) =>
      serialiseAnkiNotes(
        [...Array.from(ownCardsByKey, ([key, card]) => buildOwnNote(key, card, fileNames)), ...courseNotes],
        baseName,
      ),
    images: ownTexts.flatMap(({ prompt, answer }) => findImageIds(prompt + answer)),
    count: ownTexts.flatMap(listCardVariants).length + courseNotes.length,
  };
}

/** Anki only has tags on notes. So if just some of a note's cards are suspended, each tag gives a card's number. */
function listSuspensionTags({ id, text }: OwnCard, rows: CardRows): readonly string[] {
  const variants = listCardVariants(text);
  const suspendedVariants = variants.filter((variant) => rows.get(ownCardId(getOwnCardKey(id), variant))?.isSuspended);
  if (suspendedVariants.length === variants.length) return [SUSPENDED_TAG];
  return suspendedVariants.map(
    (variant) => `${SUSPENDED_TAG}-card-${typeof variant === 'number' ? variant : { front: 1, back: 2 }[variant]}`,
  );
}

/** Keeps a name within 255 bytes in any alphabet, even with a note type after it. */
const MAX_FILE_NAME_CHARACTERS = 50;

/** Names the export after its deck, if it has only one, without anything that a file system might refuse or hide. */
function toFileBaseName(deckNames: readonly string[]): string {
  const [deckName = DEFAULT_DECK, otherName] = new Set(deckNames);
  const safeName = Array.from(deckName.replaceAll(/^\.+|[\s\p{Cc}\\/:*?"<>|]+/gu, ' '))
    .slice(0, MAX_FILE_NAME_CHARACTERS)
    .join('')
    .trim();
  return otherName !== undefined || deckName === DEFAULT_DECK || safeName === '' ? 'quorum-cards' : safeName;
}
