/** The one file of cards that Quorum writes, for Anki or for a colleague's Quorum. It holds no schedules. */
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
  readonly buildText: (fileNames: ImageFileNames) => string;
  readonly images: readonly string[];
  /** An own text is written once and whole, so this includes its other cards. */
  readonly count: number;
}

export const isWithinImportLimits = (cards: number, text: string): boolean =>
  cards <= MAX_IMPORT_CARDS && new Blob([text]).size <= MAX_IMPORT_FILE_BYTES;

/** Every note has an id of Quorum's, so Anki updates the notes of an earlier export and touches no others. */
export function exportCards(cards: readonly (DeckCard | OwnCard)[], rows: ReadonlyMap<string, CardRow>): ExportedCards {
  const texts = new Map(
    cards.flatMap((card) => ('text' in card ? [[getOwnCardKey(card.id), card.text] as const] : [])),
  );
  const ofCourse = cards.flatMap((card) => ('text' in card ? [] : courseCardToAnkiNote(card, rows.get(card.id))));
  const tagged = (key: string, text: CardText): CardText => {
    const isPutAway = listCardVariants(text).every((part) => rows.get(ownCardId(key, part))?.isSuspended);
    return isPutAway ? { ...text, tags: [...text.tags, SUSPENDED_TAG] } : text;
  };
  return {
    buildText: (fileNames) =>
      serialiseAnkiNotes([
        ...Array.from(texts, ([key, text]) => ownCardToAnkiNote(key, tagged(key, text), fileNames)),
        ...ofCourse,
      ]),
    images: [...texts.values()].flatMap(({ prompt, answer }) => findImageIds(prompt + answer)),
    count: [...texts.values()].flatMap(listCardVariants).length + ofCourse.length,
  };
}
