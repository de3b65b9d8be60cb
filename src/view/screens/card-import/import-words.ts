import { counted } from '#base/counted.ts';
import { listed } from '#base/listed.ts';
import {
  LARGEST_COLLECTION_BYTES,
  LARGEST_FILE_MEGABYTES,
  LARGEST_PACKAGE_BYTES,
  LONGEST_HEADER_CHARACTERS,
  MOST_CARDS,
  MOST_ROWS,
} from '#card-files/limits.ts';
import { type ChangeKind, type LeftOutKind, type Remark, SPOKEN_TEXT } from '#card-files/remark.ts';
import { LARGEST_IMAGE_BYTES } from '#content/card-images.ts';
import { LONGEST_CARD_CHARACTERS } from '#content/card-limit.ts';
import { countCards, type ImportPlan, schedulesOf } from '#services/cards/import-plan.ts';
import type { ImportSource, SourceError } from '#services/cards/import-source.ts';
import type { ReadingError } from '#services/cards/source-preview.ts';
import type { ImageError } from '#services/images/image-service.ts';
import { backupErrorWords } from '#features/backup/backup-words.ts';
import { storageErrorWords } from '#features/saving/storage-error-words.ts';

export type ImportError = ImageError | SourceError | ReadingError;

const number = (count: number): string => count.toLocaleString('en');

export const TOO_MANY_IN_DECKS = `This has more than the ${number(MOST_CARDS)} cards that one import can take, so choose some of its decks now and the others afterwards. If one deck is too large, split it in Anki.`;

const refusals: Readonly<Record<Extract<ImportError, string>, string>> = {
  notPackage: 'This is a ZIP file, but not an Anki package. Unpack it, and choose the files that are in it.',
  textAsPackage:
    'This file is named like a package but holds only text, which is usually a server’s error message from a failed download. Download it again. If it does hold cards as text, change the end of its name to “.txt”.',
  encrypted: 'This ZIP file has a password, so Quorum cannot open it. Unpack it, and choose the files that are in it.',
  severalDecks:
    'This ZIP file holds several files of cards. Unpack it, and import each of them together with its pictures.',
  damagedPackage: 'This package is damaged or incomplete, so nothing was changed. Download or export it again.',
  newerPackage:
    'This package has a newer format than Quorum can read. Export it again in Anki, with “Support older Anki versions” ticked.',
  packageTooLarge: `This package is larger than the ${number(LARGEST_PACKAGE_BYTES / 1e6)} MB that one import can take. Export its decks one by one in Anki.`,
  collectionTooLarge: `The notes and reviews of this package take more than ${LARGEST_COLLECTION_BYTES / 2 ** 20} MB. Export its decks one by one in Anki.`,
  noReader:
    'The reader of Anki packages could not run. It is downloaded when you first need it, so check your connection and try again.',
  noTextReader: 'The reader of cards is not on this device yet. Check your connection and reload the page.',
  unknownMarkdown:
    'No cards were found in this Markdown, because no line has an answer below it. A card can be a heading with its answer below, “Q:” and “A:”, or a line with :: between its two sides.',
  severalFiles: 'Only Markdown files and their pictures can be imported together, so choose any other file by itself.',
  onlyPictures: 'These are only pictures. Choose them together with the file whose cards show them.',
  tooManyRows: `This has more than the ${number(MOST_ROWS)} rows that one import can take. Split it, and import the parts one after the other.`,
  longHeader: `A header at the top of this file, such as #tags, is longer than ${number(LONGEST_HEADER_CHARACTERS)} characters. Shorten it, and try again.`,
  workbook:
    'This is a spreadsheet’s own format, so save or download the sheet as CSV, or copy its rows and paste them here.',
  backup: 'This is a backup of Quorum, which you can restore under You, Settings.',
  syncFile: 'This is one of Quorum’s encrypted sync files. To get the cards in it, set up sync in Settings.',
  notTable: 'This file does not hold rows of text. Choose a deck from Anki, a CSV or TSV file, JSON or Markdown.',
  noJsonCards:
    'This JSON doesn’t contain a list of cards. Quorum expects a list such as [{"question": "…", "answer": "…"}].',
  tooLarge: `This is more than the ${LARGEST_FILE_MEGABYTES} MB that one import can take. Split it, and import the parts one after the other.`,
  tooMany: `This has more than the ${number(MOST_CARDS)} cards that one import can take. Split it, and import the parts one after the other.`,
  unreadable: 'The file could not be read. Save a copy on this device, and choose that.',
  empty: 'There is nothing to import, because this is empty.',
};

export function refusalWords(error: ImportError): string {
  if (typeof error === 'string') return refusals[error];
  if (error.kind === 'invalidJson')
    return error.isCutOff
      ? 'This JSON ends too early, so it may have been cut off. Download or copy it again.'
      : `This JSON has a syntax error at line ${number(error.line)}, column ${number(error.column)}. Look for a missing comma, bracket or double quote there.`;
  if (error.kind === 'quota')
    return 'Nothing was changed, because this device has no room left. Free some space, then try again.';
  if (error.kind === 'lost')
    return 'Nothing was changed, because the connection to this device’s storage was lost. Try again.';
  if (error.kind === 'interrupted')
    return 'This was interrupted when you left the page, so it may not have finished. Trying again won’t duplicate any cards.';
  return error.kind === 'too-many-images' ? backupErrorWords(error) : storageErrorWords(error);
}

const leftOut: Readonly<Record<LeftOutKind, string>> = {
  title: 'looks like a title',
  names: 'repeats the names of the columns',
  comment: 'starts with #, which makes it a comment',
  noQuestion: 'has no question',
  noAnswer: 'has no answer',
  emptyFront: 'has a card whose question has only empty fields, which Anki does not ask either',
  noGap: 'has no gap, although its note type asks for gaps',
  noTemplate: 'has a note type that is missing from the package',
  noCard: 'starts text that belongs to no card',
  notCard: 'doesn’t have the same structure as the cards',
  otherList: 'doesn’t seem to contain cards',
  unknownFile: 'gives no cards',
  onlyMedia: 'has a side with nothing but a sound or a missing picture',
  occlusion: 'hides parts of a picture, which Quorum cannot do',
  ofCourse: 'is a card of the course, which you have already',
  known: 'belongs to a card that you have already, or have deleted',
  repeated: 'repeats an earlier row',
  tooLong: `is longer than the ${number(LONGEST_CARD_CHARACTERS)} characters of a card, or has too many tags`,
};

const changes: Readonly<Record<ChangeKind, string>> = {
  media: 'comes without',
  webPicture: 'has a picture on a website, which its card only links to',
  sameName: 'may show the wrong picture, because one in another folder has the same name. Rename one of them',
  missing: 'has words that did not reach its card',
  hidden: 'has hidden text, which is left out',
  undrawn: 'has something that a browser draws and its card does not show',
  field: 'has a field that its cards do not show',
  colours: 'has words in different colours, which its card does not show',
  oneColour: 'is written in a colour, which its card does not show',
  aside: 'has a comment or a schedule that is left out',
  reference: 'refers to an item on another page of Logseq. Choose that page too, and the card gets its words',
  schedule: 'has a due date but was never reviewed, so it starts as a new card',
  openCode: 'opens a block of code that is not closed, so the lines below it count as code',
  openMark: 'has a mark that is not closed, which is shown as it was typed',
  script: 'comes without the scripts of its template, so it may look different',
  emptyCard: 'has a card in Anki for a gap that is not in its text, and comes without that card',
  formula: 'has a formula, which is shown as it was typed',
  readAsQuestion: 'has no question mark, but was read as a question',
  readAsAnswer: 'could be a question, but was read as part of the answer above it',
  continued: 'has no separator, so it continues the answer above it',
  joined: 'has more cells than the other rows, so its last cells were joined',
  cut: 'has more cells than the other rows, and comes without the rest',
};

export const isLeftOut = ({ kind }: Remark): boolean => kind in leftOut;

const places = { table: 'Row', json: 'Item', package: 'Note', markdown: 'Line' } as const;
const units = { table: 'row', json: 'item', package: 'note', markdown: 'passage' } as const;

const LARGE = `larger than ${LARGEST_IMAGE_BYTES / 1e6} MB`;
const lossWordsByKind = {
  sound: 'its sound or video',
  large: `a picture that is ${LARGE}`,
  missing: 'a picture that is missing or cannot be read',
};

const isSound = (name: string): boolean =>
  name.startsWith(SPOKEN_TEXT) ||
  /\.(?:mp[34]|m4[av]|og[agv]|opus|wav|flac|aac|spx|3gp|webm|mov|mkv|avi|mpe?g)$|youtu\.?be|vimeo/i.test(name);

/** `large` has the names of the pictures that are too large. */
function lossOf(name: string, large: ReadonlySet<string>): keyof typeof lossWordsByKind {
  if (isSound(name)) return 'sound';
  return large.has(name) ? 'large' : 'missing';
}

/** What may make a card wrong or incomplete comes before any other kind, and what only changes its look comes last. */
const ranks: Partial<Record<Remark['kind'], number>> = {
  openCode: 0,
  field: 0,
  media: 1,
  sameName: 1,
  readAsAnswer: 1,
  missing: 2,
  cut: 2,
  hidden: 5,
  colours: 6,
  oneColour: 6,
  script: 7,
};
const [USUAL_RANK, RANK_OF_SOUND] = [3, 4];

/** The lower it is, the more the remark matters. */
export function rankOf({ kind, media = [] }: Remark): number {
  if (kind === 'media' && media.every(isSound)) return RANK_OF_SOUND;
  return ranks[kind] ?? USUAL_RANK;
}

export function remarkWords(
  { row, kind, detail, media = [], others = 0 }: Remark,
  source: ImportSource,
  large: ReadonlySet<string>,
): string {
  const file = source.kind !== 'package' && source.files.length > 1 ? ` of ${row.file}` : '';
  if (kind === 'otherList')
    return `${detail ? `The list “${shortened(detail, 60)}”` : 'Another list'} ${leftOut[kind]}.`;
  const unit = units[source.kind];
  const place = kind === 'unknownFile' ? row.file || 'The text' : `${places[source.kind]} ${row.number}${file}`;
  const words = { ...leftOut, ...changes }[kind].replace(/ row$/, ` ${unit}`);
  const losses =
    kind === 'media' ? ` ${listed([...new Set(media.map((name) => lossWordsByKind[lossOf(name, large)]))])}` : '';
  const alike = others > 0 ? ` The same goes for ${counted(others, `more ${unit}`)}.` : '';
  return `${place} ${words}${losses}${detail ? ` (${shortened(detail, 200)})` : ''}.${alike}`;
}

/** Sums up what cannot be shown, the worst first, because the list of remarks may be long. */
export function lossWords(
  remarks: readonly Remark[],
  pictures: number,
  source: ImportSource,
  large: ReadonlySet<string>,
): string {
  const count = (...kinds: readonly Remark['kind'][]): number =>
    new Set(remarks.filter(({ kind }) => kinds.includes(kind)).map(({ row }) => row)).size;
  const losing = (loss: keyof typeof lossWordsByKind): number =>
    remarks.filter(({ media = [] }) => media.some((name) => lossOf(name, large) === loss)).length;
  const unit = units[source.kind];
  const have = (rows: number, what: string): string | false =>
    rows > 0 && `${counted(rows, `${unit} has`, `${unit}s have`)} ${what}.`;
  const [scripts, occlusions] = [count('script'), count('occlusion')];
  const open = remarks.find(({ kind }) => kind === 'openCode');
  const sentences = [
    open && remarkWords(open, source, large),
    have(losing('missing'), lossWordsByKind.missing),
    losing('missing') > 0 &&
      source.kind !== 'package' &&
      'To bring pictures along, choose them together with the file.',
    have(count('webPicture'), 'pictures on a website, which Quorum never fetches and only links to'),
    have(losing('large'), lossWordsByKind.large),
    have(count('missing'), 'words that do not come along, as listed under “Worth checking”'),
    occlusions > 0 && `Image occlusion is not supported, which concerns ${counted(occlusions, unit)}.`,
    have(losing('sound'), 'sound or video, which Quorum does not play'),
    have(count('hidden'), 'hidden text, which is left out'),
    have(count('colours', 'oneColour'), 'colours that Quorum does not show'),
    scripts > 0 && `The scripts of ${counted(scripts, unit)} do not run here.`,
    pictures > 0 && `${counted(pictures, 'picture comes', 'pictures come')} along.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

export const shortened = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length).replace(/[\ud800-\udbff]$/, '')}…` : text;

/** While the preview awaits the learner's answer, the plan holds the cards that the file may change among the new ones. */
export function previewWords({ texts, doubt }: ImportPlan, leftOutRows: number, { kind }: ImportSource): string {
  const total = texts.reduce((sum, { cards }) => sum + cards, 0);
  const { added, restored, updated, unchanged, kept, deleted } = countCards(texts.filter(({ conflict }) => !conflict));
  const rows =
    leftOutRows === 0 ? '' : ` ${counted(leftOutRows, `${units[kind]} is`, `${units[kind]}s are`)} left out.`;
  if (total === 0) return `Found no cards to import.${rows}`;
  const unknown = doubt && doubt.changed + doubt.reworded > 0 ? 'new or changed' : 'new';
  if (total === added) return `Found ${counted(added, `${unknown} card`)}.${rows}`;
  const parts = Object.entries({
    [unknown]: added,
    'that you had removed': restored,
    changed: updated,
    unchanged,
    'that you have edited': kept,
    'that you have deleted': deleted,
    'changed both here and in the file': total - added - restored - updated - unchanged - kept - deleted,
  }).filter(([, count]) => count > 0);
  return `Found ${counted(total, 'card')}: ${listed(parts.map(([word, count]) => `${count} ${word}`))}.${rows}`;
}

export function importedWords(plan: ImportPlan): string {
  const { added, restored, updated, kept, deleted } = countCards(plan.texts);
  const { putsAway = [] } = plan;
  const { length: schedules } = schedulesOf(plan);
  const away = plan.texts.filter(({ shelving }) => shelving.some(({ after }) => after.isSuspended)).length;
  const sentences = [
    added > away && `Added ${counted(added - away, 'card')} to your reviews.`,
    away > 0 && `Added ${counted(away, 'card')} without an answer, and put ${away === 1 ? 'it' : 'them'} away.`,
    restored > 0 && `Brought back ${counted(restored, 'card')}.`,
    updated > 0 &&
      `Updated ${counted(updated, 'card')} and kept ${updated === 1 ? 'its schedule' : 'their schedules'}.`,
    schedules > 0 && `Took over the history of ${counted(schedules, 'card')}.`,
    kept > 0 && `Kept your version of ${counted(kept, 'card')}.`,
    putsAway.length > 0 && `Put away ${counted(putsAway.length, 'card')}.`,
    deleted > 0 && `${counted(deleted, 'card stays', 'cards stay')} deleted.`,
  ];
  return sentences.filter(Boolean).join(' ') || 'Your cards are up to date.';
}
