import { rowsIn } from '#card-files/rows.ts';
import { BASIC, EDITED_TAG, type Note, noteOf, sharedFile } from '#card-files/shared-file.ts';
import type { DeckCard } from '#content/compiled.ts';
import { partsOfText } from '#content/own-card.ts';
import type { CardRow } from '#progress/rows.ts';
import { ankiText } from '#services/backup/exports.ts';
import { type StudyCard, wordsOf } from './study-card.ts';

/**
 * A file of these cards for a colleague or for Anki, without their schedules. An own text is written once and whole, so
 * `count` includes its other cards.
 */
export function exportCards(cards: readonly StudyCard[], rows: ReadonlyMap<string, CardRow>) {
  const texts = new Map(cards.flatMap((card) => ('text' in card ? [[card.writing.key, card.text] as const] : [])));
  const ofCourse = cards.flatMap((card) => ('text' in card ? [] : courseNotes(card, rows.get(card.id))));
  return {
    text: sharedFile([...Array.from(texts, ([key, text]) => noteOf(key, text)), ...ofCourse]),
    count: [...texts.values()].flatMap(partsOfText).length + ofCourse.length,
  };
}

/** The same note as in the export of all cards, so that Anki updates one with the other. */
function courseNotes(card: DeckCard, row: CardRow | undefined): readonly Note[] {
  const lines = ankiText([card], row ? [row] : []).split('\n');
  const edited = wordsOf(card, row) === card ? [] : [EDITED_TAG];
  const notes = lines.filter((line) => line !== '' && !line.startsWith('#'));
  return Array.from(rowsIn(notes, '\t'), ({ cells: [guid = '', , front = '', back = '', tags = ''] }) => ({
    guid,
    type: BASIC,
    front,
    back,
    tags: [...tags.split(' '), ...edited],
  }));
}
