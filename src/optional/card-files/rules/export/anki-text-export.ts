/**
 * Exports cards in Anki's text format. Quorum can import the files too, and they're escaped so that a spreadsheet won't
 * treat any cell as a formula.
 */
import { groupBy } from '#base/group-by.ts';
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import { type CardText, listPromptVariants } from '#content/own-cards/own-card.ts';
import type { TextFile } from '../text-file.ts';

/** The English names of the Anki note types that an export uses. */
export const noteTypes = ['Basic', 'Basic (and reversed card)', 'Cloze'] as const;

/** One row of a file. `front` and `back` are HTML. */
export interface AnkiNote {
  readonly guid: string;
  readonly type: (typeof noteTypes)[number];
  readonly deck: string;
  readonly front: string;
  readonly back: string;
  readonly tags: readonly string[];
}

export type NoteTypeFile = TextFile & Pick<AnkiNote, 'type'>;

/** The deck of the cards that the learner wrote, and the parent of the course's decks. */
export const DEFAULT_DECK = 'Quorum';
/** Matches the end of a file name that `serialiseAnkiNotes` returns. */
export const NOTE_TYPE_FILE_PATTERN = / - (?:Basic|Basic \(and reversed card\)|Cloze)\.txt$/;
/**
 * The header that lists an export's files, each by its note type and the key of one of its cards, as in
 * `Basic=k1/Cloze=k2`. Anki ignores it.
 */
export const FILES_HEADER = 'quorum files';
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
const FORMULA_IN_NAME_PATTERN = new RegExp(`(^|[;,|])(?='*[ "]*${FORMULA_START})`, 'g');
/** Matches the apostrophe that the export inserts to stop a tag or a deck's name being treated as a formula. */
const NAME_ESCAPE_PATTERN = new RegExp(`(^|[;,|])'(?='*[ "]*${FORMULA_START})`, 'g');

/**
 * Returns one file for each note type, as in "Birds - Cloze.txt". Anki translates its note types' names, and skips every
 * row whose note type column has an unknown one. If the unknown name is in a header, it lets the learner choose instead.
 */
export function serialiseAnkiNotes(notes: readonly AnkiNote[], baseName: string): readonly NoteTypeFile[] {
  const groups = [...groupBy(notes, ({ type }) => type)];
  // A file with only course cards has no key, because an import skips those cards.
  const fileList = groups.map(([type, notesOfType]) => {
    const guid = notesOfType.find((note) => note.guid.startsWith(OWN_CARD_GUID_PREFIX))?.guid;
    return guid ? `${type}=${guid.slice(OWN_CARD_GUID_PREFIX.length)}` : type;
  });
  return groups.map(([type, notesOfType]) => ({
    type,
    name: `${baseName} - ${type}.txt`,
    text: [...listHeaders(`#notetype:${type}`, fileList.join('/')), ...notesOfType.map(serialiseRow), ''].join('\n'),
  }));
}

export function getNoteType({ prompt, isReversed }: CardText): AnkiNote['type'] {
  if (listPromptVariants(prompt)[0] !== 'front') return 'Cloze';
  return isReversed ? 'Basic (and reversed card)' : 'Basic';
}

/** Without `#if matches`, Anki defaults to updating existing notes, which replaces any edits and tags made there. */
export const listHeaders = (noteTypeHeader: string, fileList: string, guidColumn = 1): readonly string[] => [
  '#separator:tab',
  '#html:true',
  noteTypeHeader,
  '#if matches:keep current',
  `#${FILES_HEADER}:${fileList}`,
  `#guid column:${guidColumn}`,
  `#deck column:${guidColumn + 1}`,
  `#tags column:${guidColumn + 4}`,
];

function serialiseRow({ guid, deck, front, back, tags }: AnkiNote): string {
  const sides = [front, back].map(escapeForSpreadsheet);
  const cells = [guid, escapeName(toAnkiDeckName(deck)), ...sides, tags.map(escapeName).join(' ')];
  return cells.map((cell) => (cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell)).join('\t');
}

/**
 * Normalises a name as Anki does, because it would otherwise fail to find the deck and create another for every row. It
 * would also take a number for a deck's ID, and skip the row.
 */
function toAnkiDeckName(name: string): string {
  const parts = name
    .normalize()
    .replaceAll(/\p{Cc}/gu, '')
    .split('::');
  const trimmedParts = parts.map((part) => part.replaceAll(/^[\s:]+|[\s:]+$/g, '')).filter((part) => part !== '');
  return trimmedParts.join('::').replace(/^\d+$/, 'Deck $&') || DEFAULT_DECK;
}

const escapeName = (name: string): string => name.replaceAll(FORMULA_IN_NAME_PATTERN, "$1'");
export const unescapeName = (name: string): string => name.replaceAll(NAME_ESCAPE_PATTERN, '$1');

/** Reverses the changes that Quorum's export makes to the tags of a learner's own card. */
export function parseExportedTags(tags: readonly string[], guid: string): Pick<CardText, 'tags' | 'concept'> {
  if (!guid.startsWith(OWN_CARD_GUID_PREFIX)) return { tags, concept: '' };
  return {
    tags: tags.filter((tag) => !tag.startsWith(CONCEPT_TAG_PREFIX) && !tag.startsWith(SUSPENDED_TAG)).map(unescapeName),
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
