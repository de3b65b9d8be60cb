/** Builds Quorum's only card export format, which both Anki and Quorum can import. It doesn't include schedules. */
import { MAX_IMPORT_FILE_BYTES, MAX_IMPORT_CARDS } from '#study/card-files/limits.ts';
import { ownCardToAnkiNote } from '#study/card-files/own-note.ts';
import { serialiseAnkiNotes, SUSPENDED_TAG } from '#study/card-files/anki-text-export.ts';
import type { ImageFileNames } from '#study/card-files/side-html.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import type { DeckCard } from '#content/compiled.ts';
import { getOwnCardKey, ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, type OwnCard, listCardVariants } from '#content/own-cards/own-card.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { courseCardToAnkiNote } from './course-note.ts';

interface ExportedCards {
  /** Builds the export file's text. `fileNames` maps each image's ID to the name that the text should use for it. */
  readonly buildText: (fileNames: ImageFileNames) => string;
  /** The IDs of the images that the cards use. */
  readonly images: readonly string[];
  /**
   * The number of cards. One own-card text can generate several (one per cloze or direction). It's always exported in
   * full, so they all count.
   */
  readonly count: number;
}

export const isWithinImportLimits = (cardCount: number, text: string): boolean =>
  cardCount <= MAX_IMPORT_CARDS && new Blob([text]).size <= MAX_IMPORT_FILE_BYTES;

/**
 * Prepares cards for export as Anki notes. Every note gets a Quorum-specific GUID, so Anki updates the notes from an
 * earlier export and leaves all others alone. `rows` is keyed by card ID.
 */
export function exportCards(cards: readonly (DeckCard | OwnCard)[], rows: ReadonlyMap<string, CardRow>): ExportedCards {
  const ownTextsByKey = new Map(
    cards.flatMap((card) => ('text' in card ? [[getOwnCardKey(card.id), card.text] as const] : [])),
  );
  const courseNotes = cards.flatMap((card) => ('text' in card ? [] : courseCardToAnkiNote(card, rows.get(card.id))));
  const tagIfAllSuspended = (key: string, text: CardText): CardText => {
    const areAllSuspended = listCardVariants(text).every((variant) => rows.get(ownCardId(key, variant))?.isSuspended);
    return areAllSuspended ? { ...text, tags: [...text.tags, SUSPENDED_TAG] } : text;
  };
  return {
    buildText: (fileNames) =>
      serialiseAnkiNotes([
        ...Array.from(ownTextsByKey, ([key, text]) => ownCardToAnkiNote(key, tagIfAllSuspended(key, text), fileNames)),
        ...courseNotes,
      ]),
    images: [...ownTextsByKey.values()].flatMap(({ prompt, answer }) => findImageIds(prompt + answer)),
    count: [...ownTextsByKey.values()].flatMap(listCardVariants).length + courseNotes.length,
  };
}
