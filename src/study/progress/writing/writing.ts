/**
 * A writing is anything that a learner types: a card, a note, an answer or a design review. Each of its fields is a
 * multi-value register. A new version names the versions that it replaces, so if two devices change a field without
 * knowing of each other, both texts stay until the learner chooses.
 */

export const writingKinds = ['ownCard', 'wording', 'note', 'answer', 'designReview', 'labSetUp'] as const;
export type WritingKind = (typeof writingKinds)[number];

/** Texts by the name of their field. */
export type FieldTexts = Readonly<Record<string, string>>;

export interface TextVersion {
  readonly field: string;
  readonly text: string;
  readonly version: string;
  /** UTC ms. */
  readonly at: number;
}

/** A deletion only hides the versions that it has seen, so it cannot take an edit from another device with it. */
export interface WritingDeletion {
  readonly version: string;
  readonly seen: readonly string[];
}

/** The last save of one device in an event without versions. It holds a checksum for each field that had a text. */
export interface LegacySave {
  readonly device: string;
  readonly checksums: readonly string[];
  /** Those that every later save has too, so the device still shows them, whichever backups it has restored. */
  readonly stillShown: readonly string[];
}

export interface WritingRow {
  readonly key: string;
  /** The versions that nothing has replaced, the latest last. */
  readonly versions: readonly TextVersion[];
  readonly deletions: readonly WritingDeletion[];
  /** UTC ms. */
  readonly createdAt: number;
  readonly changedAt: number;
  /** What `legacy-saves.ts` remembers about the events of older apps. */
  readonly older?: {
    /** The latest last. */
    readonly saves: readonly LegacySave[];
    /** Who first saved each text, by its checksum. */
    readonly origins: Readonly<Record<string, { readonly device: string; readonly seq: number }>>;
  };
}

export const createEmptyWriting = (key: string): WritingRow => ({
  key,
  versions: [],
  deletions: [],
  createdAt: 0,
  changedAt: 0,
});

export const isWritingDeleted = ({ versions, deletions }: WritingRow): boolean =>
  deletions.length > 0 && versions.every(({ version }) => deletions.some(({ seen }) => seen.includes(version)));

/** Whether there is anything to show, which is not so if the writing is deleted or blank. */
export const hasWritingContent = (row: WritingRow | undefined): row is WritingRow =>
  row !== undefined && !isWritingDeleted(row) && row.versions.some(({ text }) => text.trim() !== '');

/** The text to show. Of several versions, this is the latest that is not empty. */
export function getFieldText(row: WritingRow | undefined, field: string): string {
  if (row === undefined || isWritingDeleted(row)) return '';
  return row.versions.findLast((version) => version.field === field && version.text !== '')?.text ?? '';
}

export const listFieldNames = (row: WritingRow): readonly string[] => [
  ...new Set(row.versions.map(({ field }) => field)),
];

export const getFieldTexts = (row: WritingRow | undefined): FieldTexts =>
  Object.fromEntries((row ? listFieldNames(row) : []).map((field) => [field, getFieldText(row, field)]));

/** The different texts of a field, the latest first. If there is more than one, the learner has to choose. */
export function listConflictingVersions(row: WritingRow, field: string): readonly TextVersion[] {
  const latestFirst = row.versions.filter((version) => version.field === field).reverse();
  return latestFirst.filter(({ text }, index) => latestFirst.findIndex((other) => other.text === text) === index);
}

/** Whether one device has deleted the writing while another has changed it. */
export const hasDeletionConflict = (row: WritingRow): boolean => row.deletions.length > 0 && hasWritingContent(row);

/** The field of a wording that says which major revision of the card it belongs to. Nobody types it. */
export const REVISION_FIELD = 'revision';

/** The field of an own card that names the import which brought it. Nobody types that either. */
export const IMPORT_FIELD = 'import';

/** The field of an own card that says how its sides are written. If its versions differ, the one that is not empty counts. */
export const MARKUP_FIELD = 'markup';

const untypedFields: ReadonlySet<string> = new Set([REVISION_FIELD, IMPORT_FIELD, MARKUP_FIELD]);

/** The fields with several texts. */
export const listConflictingFields = (row: WritingRow): readonly string[] =>
  hasWritingContent(row)
    ? listFieldNames(row).filter((field) => !untypedFields.has(field) && listConflictingVersions(row, field).length > 1)
    : [];

export const hasWritingConflict = (row: WritingRow): boolean =>
  hasDeletionConflict(row) || listConflictingFields(row).length > 0;
