/**
 * Exports cards in Anki's text format. Quorum can import the file too, and it's escaped so that a spreadsheet won't
 * treat any cell as a formula.
 */
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import type { CardText } from '#content/own-cards/own-card.ts';

/** One row of the file. `front` and `back` are HTML. */
export interface AnkiNote {
  readonly guid: string;
  /** The name of the Anki note type. */
  readonly type: string;
  readonly front: string;
  readonly back: string;
  readonly tags: readonly string[];
}

export const BASIC_NOTE_TYPE = 'Basic';
/** Marks a course card that the learner has reworded, so an import doesn't skip it as a duplicate of the original. */
export const EDITED_TAG = 'quorum::edited';
export const SUSPENDED_TAG = 'quorum::suspended';
export const CONCEPT_TAG_PREFIX = 'quorum::concept::';

/**
 * A spreadsheet treats a cell as a formula if it starts with one of these characters. It may also split cells at `;`,
 * `,` or `|`, so the patterns below also match following a separator.
 */
const FORMULA_START = '[=+\\-@＝＋－＠]';
const FORMULA_IN_HTML_PATTERN = new RegExp(`(^|[;,|])((?:\\s*${FORMULA_START})+)`, 'g');
const FORMULA_IN_TAG_PATTERN = new RegExp(`(^|[;|])(?='*"*${FORMULA_START})`, 'g');
/** Matches the apostrophe that the export inserts to stop a tag being treated as a formula. */
const TAG_ESCAPE_PATTERN = new RegExp(`(^|[;|])'(?='*"*${FORMULA_START})`, 'g');

/**
 * Anki translates the names of its note types and skips any row whose type it can't find, so we only add a note type
 * column if the file needs several types. If Anki has no type called Basic, it ignores the `#notetype` header and
 * offers its own. The deck is a column, because older versions of Anki only create a deck that's named in one.
 */
export function serialiseAnkiNotes(notes: readonly AnkiNote[]): string {
  const needsTypeColumn = notes.some(({ type }) => type !== BASIC_NOTE_TYPE);
  const headerLines = [
    '#separator:tab',
    '#html:true',
    needsTypeColumn ? '#notetype column:6' : `#notetype:${BASIC_NOTE_TYPE}`,
    '#guid column:1',
    '#deck column:2',
    '#tags column:5',
  ];
  const rows = notes.map(({ guid, type, front, back, tags }) => {
    const safeTags = tags.map((tag) => tag.replaceAll(FORMULA_IN_TAG_PATTERN, "$1'")).join(' ');
    const cells = [
      guid,
      'Quorum',
      escapeForSpreadsheet(front),
      escapeForSpreadsheet(back),
      safeTags,
      ...(needsTypeColumn ? [type] : []),
    ];
    return cells.map((cell) => (cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell)).join('\t');
  });
  return [...headerLines, ...rows, ''].join('\n');
}

/** Reverses the changes that Quorum's export makes to the tags of a learner's own card. */
export function parseExportedTags(tags: readonly string[], guid: string): Pick<CardText, 'tags' | 'concept'> {
  if (!guid.startsWith(OWN_CARD_GUID_PREFIX)) return { tags, concept: '' };
  return {
    tags: tags
      .filter((tag) => !tag.startsWith(CONCEPT_TAG_PREFIX) && tag !== SUSPENDED_TAG)
      .map((tag) => tag.replaceAll(TAG_ESCAPE_PATTERN, '$1')),
    concept: tags.find((tag) => tag.startsWith(CONCEPT_TAG_PREFIX))?.slice(CONCEPT_TAG_PREFIX.length) ?? '',
  };
}

export const toHtmlEntity = (character: string): string => `&#${character.codePointAt(0)};`;

/** Uses HTML entities, which display as the same character in Anki and Quorum but can't start a formula. */
export const escapeForSpreadsheet = (html: string): string =>
  html
    .replaceAll('\t', '&#9;')
    .replaceAll(/\r\n?|\n/g, '<br>')
    .replaceAll(
      FORMULA_IN_HTML_PATTERN,
      (_, separator: string, formulaStart: string) => separator + formulaStart.replaceAll(/\S/g, toHtmlEntity),
    );
