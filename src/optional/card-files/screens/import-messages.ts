/**
 * The text that the import screen shows: errors, warnings about rows, and summaries of the preview and the result. A
 * "row" is one entry in the source: a table row, a JSON item, an Anki note or a Markdown passage.
 */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import {
  MAX_COLLECTION_BYTES,
  MAX_IMPORT_FILE_MEGABYTES,
  MAX_PACKAGE_BYTES,
  MAX_HEADER_CHARACTERS,
  MAX_IMPORT_CARDS,
  MAX_IMPORT_ROWS,
} from '#optional/card-files/rules/limits.ts';
import {
  type AlteredRowKind,
  type SkippedRowKind,
  type ImportWarning,
  SPOKEN_TEXT,
} from '#optional/card-files/rules/import-warning.ts';
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { countCardsByOutcome, listPlannedSchedules } from '#optional/card-files/services/import-plan.ts';
import type { ImportPlan } from '#optional/card-files/worker/import/plan-import.ts';
import type { ImportSource, ImportSourceError } from '#optional/card-files/services/import-source.ts';
import type { SourcePreviewError } from '#optional/card-files/services/source-preview.ts';
import type { ImageError } from '#device/storage/images/image-store.ts';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import { describeStorageError } from '#view/features/saving/describe-storage-error.ts';

export type ImportError = ImageError | ImportSourceError | SourcePreviewError;

const formatNumber = (count: number): string => count.toLocaleString('en');

export const TOO_MANY_CARDS_MESSAGE = `This has more than ${formatNumber(MAX_IMPORT_CARDS)} cards, the limit for one import, so choose some of its decks now and the others afterwards. If one deck is too large, split it in Anki.`;

const errorMessages: Readonly<Record<Extract<ImportError, string> | 'quota' | 'lost' | 'interrupted', string>> = {
  notPackage: 'This is a ZIP file, but not an Anki package. Unzip it, and choose the files inside.',
  textAsPackage:
    'This file is named like a package but contains only text, which is usually a server’s error message from a failed download. Download it again. If it does contain cards as text, change its extension to “.txt”.',
  encrypted: 'This ZIP file is password-protected, so Quorum can’t open it. Unzip it, and choose the files inside.',
  severalDecks:
    'This ZIP file contains several card files. Unzip it, and import each of them together with its images.',
  damagedPackage: 'This package is damaged or incomplete, so nothing was changed. Download or export it again.',
  newerPackage:
    'This package has a newer format than Quorum can read. Export it again in Anki, with “Support older Anki versions” ticked.',
  packageTooLarge: `This package is larger than ${formatNumber(MAX_PACKAGE_BYTES / 1e6)} MB, the limit for one import. Export its decks one by one in Anki.`,
  collectionTooLarge: `The notes and reviews in this package take up more than ${MAX_COLLECTION_BYTES / 2 ** 20} MB. Export its decks one by one in Anki.`,
  noReader:
    'The parser for this file couldn’t run. It may not have been downloaded yet, so check your connection and try again.',
  unknownMarkdown:
    'No cards were found in this Markdown, because no line has an answer below it. A card can be a heading with its answer below, “Q:” and “A:”, or a line with :: between its two sides.',
  severalFiles:
    'Only Markdown files, or the files of one Quorum export, can be imported together, so choose any other file by itself.',
  onlyPictures: 'These are only images. Choose them together with the file whose cards show them.',
  tooManyRows: `This has more than ${formatNumber(MAX_IMPORT_ROWS)} rows, the limit for one import. Split it, and import the parts one at a time.`,
  longHeader: `A header at the top of this file, such as #tags, is longer than ${formatNumber(MAX_HEADER_CHARACTERS)} characters. Shorten it, and try again.`,
  workbook:
    'This is a spreadsheet file, so save or download the sheet as CSV (“CSV UTF-8” in Excel), or copy its rows and paste them here.',
  backup: 'This is a Quorum backup, which you can restore under Progress, Settings.',
  syncFile: 'This is one of Quorum’s encrypted sync files. To get the cards in it, set up sync in Settings.',
  notTable: 'This file doesn’t contain rows of text. Choose an Anki deck, a CSV or TSV file, JSON or Markdown.',
  noJsonCards:
    'This JSON doesn’t contain a list of cards. Quorum expects a list such as [{"question": "…", "answer": "…"}].',
  tooLarge: `This is larger than ${MAX_IMPORT_FILE_MEGABYTES} MB, the limit for one import. Split it, and import the parts one at a time.`,
  tooMany: `This has more than ${formatNumber(MAX_IMPORT_CARDS)} cards, the limit for one import. Split it, and import the parts one at a time.`,
  unreadable: 'Couldn’t read the file. Save a copy on this device, and choose that.',
  empty: 'There’s nothing to import, because this is empty.',
  quota: 'Nothing was changed, because this device is out of space. Free up some space, then try again.',
  lost: 'Nothing was changed, because the connection to this device’s storage was lost. Try again.',
  interrupted:
    'This was interrupted when you left the page, so it may not have finished. Trying again won’t duplicate any cards.',
};

export function describeImportError(error: ImportError): string {
  if (typeof error === 'string') return errorMessages[error];
  if (error.kind === 'notUtf8') {
    return `“${error.name}” isn’t UTF-8 text. Save it as UTF-8, and choose it again. For a sheet in Excel, use Save As and pick “CSV UTF-8”.`;
  }
  if (error.kind === 'invalidJson') {
    return error.isCutOff
      ? 'This JSON ends too early, so it may have been cut off. Download or copy it again.'
      : `This JSON has a syntax error at line ${formatNumber(error.line)}, column ${formatNumber(error.column)}. Look for a missing comma, bracket or double quote there.`;
  }
  if (error.kind === 'quota' || error.kind === 'lost' || error.kind === 'interrupted') return errorMessages[error.kind];
  return error.kind === 'too-many-images' ? describeBackupError(error) : describeStorageError(error);
}

/** Why a row was skipped. Each phrase follows the row's location, as in "Row 3 has no answer". */
const skippedRowReasons: Readonly<Record<SkippedRowKind, string>> = {
  title: 'looks like a title',
  names: 'repeats the column names',
  comment: 'starts with #, which makes it a comment',
  noQuestion: 'has no question',
  noAnswer: 'has no answer',
  noCorrectOption: 'doesn’t say which option is correct',
  emptyFront: 'has a card whose question has only empty fields, which Anki doesn’t show either',
  noGap: 'has no cloze deletion, although its note type requires one',
  noTemplate: 'has a note type that is missing from the package',
  noCard: 'starts text that doesn’t belong to any card',
  notCard: 'doesn’t have the same structure as the cards',
  otherList: 'doesn’t seem to contain cards',
  unknownFile: 'doesn’t produce any cards',
  onlyMedia: 'has a side with nothing but a sound or a missing image',
  occlusion: 'hides parts of an image, which Quorum can’t do',
  ofCourse: 'is a course card, which you already have',
  known: 'belongs to a card you already have or have deleted',
  repeated: 'repeats an earlier row',
  tooLong: `is longer than a card’s limit of ${formatNumber(MAX_CARD_CHARACTERS)} characters, or has too many tags`,
};

/**
 * Warnings about rows that are imported with a change or a caveat. These phrases follow the row's location too. The
 * preview lists them in this order, from a card that may be wrong or incomplete to one that only looks different.
 */
const alteredRowReasons: Readonly<Record<AlteredRowKind, string>> = {
  openCode: 'opens a code block that isn’t closed, so the lines below it count as code',
  field: 'has a field that its cards don’t show',
  ambiguousOption: 'has an answer that could mean more than one option, so its card shows each possibility',
  unknownOption: 'has an answer that matches none of its options, so it’s imported as written',
  openFold: 'has collapsed text that stays visible in a question, so it may give the answer away',
  media: 'is imported without',
  sameName: 'may show the wrong image, because one in another folder has the same name. Rename one of them',
  readAsAnswer: 'could be a question, but was read as part of the answer above it',
  notQuestion: 'is a heading that isn’t a question, unlike most of the others, so it may not be meant as a card',
  missing: 'has text that’s missing from its card',
  cut: 'has more cells than the other rows, and is imported without the rest',
  webPicture: 'has an image on a website, which its card only links to',
  undrawn: 'has something that a browser draws and its card doesn’t show',
  aside: 'has a comment or a schedule that is left out',
  reference: 'refers to an item on another Logseq page. Choose that page too, and the card will include its text',
  schedule: 'has a due date but was never reviewed, so it starts as a new card',
  openMark: 'has an unclosed formatting mark, which is shown as it was typed',
  emptyCard: 'has a card in Anki for a blank that isn’t in its text, and is imported without that card',
  formula: 'has a formula, which is shown as it was typed',
  readAsQuestion: 'has no question mark, but was read as a question',
  around: 'is outside the block of cards, so it’s left out',
  otherSeparator: 'has a different separator from the other rows, and was read as its own card',
  continued: 'has no separator, so it continues the answer above it',
  joined: 'has more cells than the other rows, so some of them were joined',
  hidden: 'has hidden text, which is left out',
  movedFold: 'has collapsed text in its question, which is shown with the answer instead',
  colours: 'has text in different colours, which its card doesn’t show',
  oneColour: 'has coloured text, which its card doesn’t show',
  script: 'is imported without its template’s scripts, so it may look different',
};

export const isSkippedRowWarning = ({ kind }: ImportWarning): boolean => kind in skippedRowReasons;

/** What a row is called in each kind of source when it's followed by its number, as in "Note 12". */
const capitalisedRowNouns = { table: 'Row', json: 'Item', package: 'Note', markdown: 'Line' } as const;
/** What a row is called in each kind of source when rows are counted, as in "3 notes". */
const rowNouns = { table: 'row', json: 'item', package: 'note', markdown: 'passage' } as const;

const TOO_LARGE_TEXT = `larger than ${MAX_IMAGE_BYTES / 1e6} MB`;
const mediaLossPhrases = {
  sound: 'its sound or video',
  large: `an image that is ${TOO_LARGE_TEXT}`,
  missing: 'an image that is missing or can’t be read',
};

/** Matches text that Anki reads aloud, audio and video file extensions, and YouTube and Vimeo links. */
const isAudioOrVideo = (name: string): boolean =>
  name.startsWith(SPOKEN_TEXT) ||
  /\.(?:mp[34]|m4[av]|og[agv]|opus|wav|flac|aac|spx|3gp|webm|mov|mkv|avi|mpe?g)$|youtu\.?be|vimeo/i.test(name);

/** Returns why a media file was left out. */
function getMediaLossKind(name: string, largeImageNames: ReadonlySet<string>): keyof typeof mediaLossPhrases {
  if (isAudioOrVideo(name)) return 'sound';
  return largeImageNames.has(name) ? 'large' : 'missing';
}

const rankedKinds = Object.keys(alteredRowReasons);

/**
 * Returns a warning's sort order, where lower is more important. Losing only sound or video matters less than losing an
 * image, and ranks with hidden text.
 */
export function getWarningRank({ kind, media = [] }: ImportWarning): number {
  const isOnlyAudioOrVideo = kind === 'media' && media.every(isAudioOrVideo);
  return rankedKinds.indexOf(isOnlyAudioOrVideo ? 'hidden' : kind);
}

/** Returns the message for one warning, such as "Row 3 has no answer." */
export function describeImportWarning(
  { row, kind, detail, media = [], others: similarCount = 0 }: ImportWarning,
  source: ImportSource,
  largeImageNames: ReadonlySet<string>,
): string {
  const fileSuffix = source.kind !== 'package' && source.files.length > 1 ? ` of ${row.file}` : '';
  if (kind === 'otherList') {
    return `${detail ? `The list “${truncateWithEllipsis(detail, 60)}”` : 'Another list'} ${skippedRowReasons[kind]}.`;
  }
  if (kind === 'around') return `Line ${row.number} ${alteredRowReasons[kind]}.`;
  const rowNoun = rowNouns[source.kind];
  const rowLocation =
    kind === 'unknownFile' ? row.file || 'The text' : `${capitalisedRowNouns[source.kind]} ${row.number}${fileSuffix}`;
  // Use the source's own word for a row, as in "repeats an earlier note".
  const reason = { ...skippedRowReasons, ...alteredRowReasons }[kind].replace(/ row$/, ` ${rowNoun}`);
  const mediaLosses =
    kind === 'media'
      ? ` ${formatList([...new Set(media.map((name) => mediaLossPhrases[getMediaLossKind(name, largeImageNames)]))])}`
      : '';
  const similarRowsText = similarCount > 0 ? ` The same goes for ${formatCount(similarCount, `more ${rowNoun}`)}.` : '';
  return `${rowLocation} ${reason}${mediaLosses}${detail ? ` (${truncateWithEllipsis(detail, 200)})` : ''}.${similarRowsText}`;
}

/**
 * Summarises what the import loses, most serious first, because the full list of warnings may be long. It ends by
 * saying how many images are included. Returns '' if there's nothing to say.
 */
export function summariseImportLosses(
  warnings: readonly ImportWarning[],
  imageCount: number,
  source: ImportSource,
  largeImageNames: ReadonlySet<string>,
): string {
  const countRows = (...kinds: readonly ImportWarning['kind'][]): number =>
    new Set(warnings.filter(({ kind }) => kinds.includes(kind)).map(({ row }) => row)).size;
  const countMediaLosses = (lossKind: keyof typeof mediaLossPhrases): number =>
    warnings.filter(({ media = [] }) => media.some((name) => getMediaLossKind(name, largeImageNames) === lossKind))
      .length;
  const rowNoun = rowNouns[source.kind];
  const describeRows = (rowCount: number, problem: string): string | false =>
    rowCount > 0 && `${formatCount(rowCount, `${rowNoun} has`, `${rowNoun}s have`)} ${problem}.`;
  const scriptCount = countRows('script');
  const occlusionCount = countRows('occlusion');
  const openCodeWarning = warnings.find(({ kind }) => kind === 'openCode');
  const sentences = [
    openCodeWarning && describeImportWarning(openCodeWarning, source, largeImageNames),
    describeRows(countRows('ambiguousOption'), 'an answer that could mean more than one option'),
    describeRows(countRows('unknownOption', 'noCorrectOption'), 'no option that’s marked as correct'),
    describeRows(countRows('notQuestion'), 'a heading that isn’t a question, as listed under “Worth checking”'),
    describeRows(countRows('openFold'), 'collapsed text that stays visible in a question'),
    describeRows(countRows('movedFold'), 'collapsed text in the question, which is shown with the answer instead'),
    countRows('around') > 0 && 'The text around the block of cards is left out.',
    describeRows(countMediaLosses('missing'), mediaLossPhrases.missing),
    countMediaLosses('missing') > 0 &&
      source.kind !== 'package' &&
      'To import images, choose them together with the file.',
    describeRows(countRows('webPicture'), 'images on a website, which Quorum never fetches and only links to'),
    describeRows(countMediaLosses('large'), mediaLossPhrases.large),
    describeRows(countRows('missing'), 'text that isn’t imported, as listed under “Worth checking”'),
    occlusionCount > 0 && `Image occlusion isn’t supported, which affects ${formatCount(occlusionCount, rowNoun)}.`,
    describeRows(countMediaLosses('sound'), 'sound or video, which Quorum doesn’t play'),
    describeRows(countRows('hidden'), 'hidden text, which is left out'),
    describeRows(countRows('colours', 'oneColour'), 'colours that Quorum doesn’t show'),
    scriptCount > 0 && `The scripts in ${formatCount(scriptCount, rowNoun)} don’t run here.`,
    imageCount > 0 && `${formatCount(imageCount, 'image is', 'images are')} included.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/**
 * Cuts `text` to `maxLength` and appends "…", unless it already fits. It never leaves half a surrogate pair, such as
 * part of an emoji.
 */
export const truncateWithEllipsis = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength).replace(/[\ud800-\udbff]$/, '')}…` : text;

/**
 * Summarises what the import would do. Until the learner says whether the file is a newer version of a deck, the plan
 * counts the cards that it might change as added, so they're described as "new or changed".
 */
export function describeImportPreview(
  { texts: plannedTexts, doubt: possibleUpdate }: ImportPlan,
  skippedRowCount: number,
  { kind }: ImportSource,
): string {
  const total = plannedTexts.reduce((sum, { cards: cardCount }) => sum + cardCount, 0);
  // Cards with a conflict are left out of these counts. They're reported last, as the remainder of `total`.
  const { added, restored, updated, unchanged, kept, deleted } = countCardsByOutcome(
    plannedTexts.filter(({ conflict }) => !conflict),
  );
  const skippedRowsText =
    skippedRowCount === 0
      ? ''
      : ` ${formatCount(skippedRowCount, `${rowNouns[kind]} is`, `${rowNouns[kind]}s are`)} skipped.`;
  if (total === 0) return `Found no cards to import.${skippedRowsText}`;
  const addedLabel = possibleUpdate && possibleUpdate.changed + possibleUpdate.reworded > 0 ? 'new or changed' : 'new';
  if (total === added) return `Found ${formatCount(added, `${addedLabel} card`)}.${skippedRowsText}`;
  const labelledCounts = Object.entries({
    [addedLabel]: added,
    'previously removed': restored,
    changed: updated,
    unchanged,
    'edited by you': kept,
    'deleted by you': deleted,
    'changed both here and in the file': total - added - restored - updated - unchanged - kept - deleted,
  }).filter(([, count]) => count > 0);
  return `Found ${formatCount(total, 'card')}: ${formatList(labelledCounts.map(([label, count]) => `${count} ${label}`))}.${skippedRowsText}`;
}

export function describeMissingFiles({ missingFiles }: ImportPlan): string {
  if (!missingFiles[0]?.key) {
    return 'This is one file of an export. If it has others, import them to complete the deck.';
  }
  return `To complete this export, also import ${formatList(missingFiles.map(({ name }) => `“${name}”`))}.`;
}

/** Summarises what a finished import did, such as "Added 12 cards to your reviews. Restored 1 card." */
export function describeImportResult(plan: ImportPlan): string {
  const { added, restored, updated, kept, deleted } = countCardsByOutcome(plan.texts);
  const { cardsToSuspend = [] } = plan;
  const { length: scheduleCount } = listPlannedSchedules(plan);
  // Cards without an answer count as added, but they start suspended, so they're reported separately.
  const unansweredCount = plan.texts.filter(({ suspensionChanges }) =>
    suspensionChanges.some(({ after }) => after.isSuspended),
  ).length;
  const sentences = [
    added > unansweredCount && `Added ${formatCount(added - unansweredCount, 'card')} to your reviews.`,
    unansweredCount > 0 &&
      `Added ${formatCount(unansweredCount, 'card')} without an answer, and suspended ${unansweredCount === 1 ? 'it' : 'them'}.`,
    restored > 0 && `Restored ${formatCount(restored, 'card')}.`,
    updated > 0 &&
      `Updated ${formatCount(updated, 'card')} and kept ${updated === 1 ? 'its schedule' : 'their schedules'}.`,
    scheduleCount > 0 && `Imported the history of ${formatCount(scheduleCount, 'card')}.`,
    kept > 0 && `Kept your version of ${formatCount(kept, 'card')}.`,
    cardsToSuspend.length > 0 && `Suspended ${formatCount(cardsToSuspend.length, 'card')}.`,
    deleted > 0 && `${formatCount(deleted, 'card stays', 'cards stay')} deleted.`,
  ];
  return sentences.filter(Boolean).join(' ') || 'Your cards are up to date.';
}
