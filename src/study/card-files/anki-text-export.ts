/** Writes cards as a text file of Anki, which Quorum can import too and in which a spreadsheet finds no formula. */
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import type { CardText } from '#content/own-cards/own-card.ts';

/** One row of the file. Its sides are HTML. */
export interface AnkiNote {
  readonly guid: string;
  readonly type: string;
  readonly front: string;
  readonly back: string;
  readonly tags: readonly string[];
}

export const BASIC_NOTE_TYPE = 'Basic';
/** Marks a card of the course that is in the learner's own words, and so is news to whoever has the course. */
export const EDITED_TAG = 'quorum::edited';
export const SUSPENDED_TAG = 'quorum::suspended';
export const CONCEPT_TAG_PREFIX = 'quorum::concept::';

/** A spreadsheet takes a cell for a formula if it starts with one of these, and it may split cells at `;`, `,` or `|`. */
const SIGN = '[=+\\-@＝＋－＠]';
const formulaInHtml = new RegExp(`(^|[;,|])((?:\\s*${SIGN})+)`, 'g');
const formulaInTags = new RegExp(`(^|[;|])(?='*"*${SIGN})`, 'g');
const guardInTags = new RegExp(`(^|[;|])'(?='*"*${SIGN})`, 'g');

/**
 * Anki translates the names of its note types, and skips a row whose type it cannot find, so only a file that needs
 * several types has a column for them. If Anki has no type called Basic, it ignores that header and offers its own. The
 * deck is a column, because older versions create only a deck that is named there.
 */
export function serialiseAnkiNotes(notes: readonly AnkiNote[]): string {
  const hasTypes = notes.some(({ type }) => type !== BASIC_NOTE_TYPE);
  const head = [
    '#separator:tab',
    '#html:true',
    hasTypes ? '#notetype column:6' : `#notetype:${BASIC_NOTE_TYPE}`,
    '#guid column:1',
    '#deck column:2',
    '#tags column:5',
  ];
  const rows = notes.map(({ guid, type, front, back, tags }) => {
    const safeTags = tags.map((tag) => tag.replaceAll(formulaInTags, "$1'")).join(' ');
    const cells = [
      guid,
      'Quorum',
      escapeForSpreadsheet(front),
      escapeForSpreadsheet(back),
      safeTags,
      ...(hasTypes ? [type] : []),
    ];
    return cells.map((cell) => (cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell)).join('\t');
  });
  return [...head, ...rows, ''].join('\n');
}

/** Takes back what Quorum's exports have done to the tags of an own card. */
export function parseExportedTags(tags: readonly string[], guid: string): Pick<CardText, 'tags' | 'concept'> {
  if (!guid.startsWith(OWN_CARD_GUID_PREFIX)) return { tags, concept: '' };
  return {
    tags: tags
      .filter((tag) => !tag.startsWith(CONCEPT_TAG_PREFIX) && tag !== SUSPENDED_TAG)
      .map((tag) => tag.replaceAll(guardInTags, '$1')),
    concept: tags.find((tag) => tag.startsWith(CONCEPT_TAG_PREFIX))?.slice(CONCEPT_TAG_PREFIX.length) ?? '',
  };
}

export const toHtmlEntity = (character: string): string => `&#${character.codePointAt(0)};`;

/** An entity shows the same sign in Anki and in Quorum, but starts no formula. */
export const escapeForSpreadsheet = (html: string): string =>
  html
    .replaceAll('\t', '&#9;')
    .replaceAll(/\r\n?|\n/g, '<br>')
    .replaceAll(formulaInHtml, (_, start: string, signs: string) => start + signs.replaceAll(/\S/g, toHtmlEntity));
