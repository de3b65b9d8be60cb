/**
 * A writing is anything that a learner types, such as a card, a note, an answer or a design review. Each of its fields
 * is a multi-value register: a new version lists the versions that it replaces. So if two devices change a field
 * concurrently, both texts are kept until the learner picks one.
 */

export const writingKinds = ['ownCard', 'wording', 'note', 'answer', 'designReview', 'labSetUp'] as const;
export type WritingKind = (typeof writingKinds)[number];

/** Maps each field's name to its text. */
export type FieldTexts = Readonly<Record<string, string>>;

export interface TextVersion {
  readonly field: string;
  readonly text: string;
  /** The ID of the edit that wrote this text or, for an unversioned save, the text's checksum. */
  readonly version: string;
  /** UTC ms. */
  readonly at: number;
}

/** A deletion only hides the versions that it has seen, so it can't remove a concurrent edit from another device. */
export interface WritingDeletion {
  readonly version: string;
  /** The `version` IDs of the texts that were deleted. */
  readonly seen: readonly string[];
}

/** A device's last save of all the fields at once. It holds a checksum for each non-empty field. */
export interface UnversionedSave {
  readonly device: string;
  readonly checksums: readonly string[];
  /**
   * The checksums that are also in every later save. The device must still show these texts, whichever backups it has
   * restored.
   */
  readonly stillShown: readonly string[];
}

export interface WritingRow {
  readonly key: string;
  /** The versions that haven't been replaced, oldest first. */
  readonly versions: readonly TextVersion[];
  readonly deletions: readonly WritingDeletion[];
  /** UTC ms. */
  readonly createdAt: number;
  readonly changedAt: number;
  /** The state that `unversioned-saves.ts` keeps about its events. */
  readonly older?: {
    /** Each device's last save, oldest first. */
    readonly saves: readonly UnversionedSave[];
    /** The event that first saved each text, keyed by the text's checksum. */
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

/** Whether the writing has a deletion, and every current version has been seen by one. */
export const isWritingDeleted = ({ versions, deletions }: WritingRow): boolean =>
  deletions.length > 0 && versions.every(({ version }) => deletions.some(({ seen }) => seen.includes(version)));

/** Returns false if the writing is missing, deleted or blank. */
export const hasWritingContent = (row: WritingRow | undefined): row is WritingRow =>
  row !== undefined && !isWritingDeleted(row) && row.versions.some(({ text }) => text.trim() !== '');

/**
 * Returns the text to show for a field: its latest non-empty version. Returns '' if there's none, or if the writing is
 * missing or deleted.
 */
export function getFieldText(row: WritingRow | undefined, field: string): string {
  if (row === undefined || isWritingDeleted(row)) return '';
  return row.versions.findLast((version) => version.field === field && version.text !== '')?.text ?? '';
}

/** Reorders the row's versions so that, in a conflict, `getFieldText` returns one of the preferred ones. */
export const preferVersions = (row: WritingRow, preferred: ReadonlySet<string>): WritingRow => ({
  ...row,
  versions: row.versions.toSorted((a, b) => Number(preferred.has(a.version)) - Number(preferred.has(b.version))),
});

export const listFieldNames = (row: WritingRow): readonly string[] => [
  ...new Set(row.versions.map(({ field }) => field)),
];

export const getFieldTexts = (row: WritingRow | undefined): FieldTexts =>
  Object.fromEntries((row ? listFieldNames(row) : []).map((field) => [field, getFieldText(row, field)]));

/**
 * Returns a field's versions with distinct texts, latest first. If there's more than one, the learner has to choose.
 */
export function listConflictingVersions(row: WritingRow, field: string): readonly TextVersion[] {
  const latestFirst = row.versions.filter((version) => version.field === field).reverse();
  return latestFirst.filter(
    ({ text }, index) => latestFirst.findIndex((candidate) => candidate.text === text) === index,
  );
}

/** Whether one device deleted the writing while another edited it. */
export const hasDeletionConflict = (row: WritingRow): boolean => row.deletions.length > 0 && hasWritingContent(row);

/** The field of a `wording` that records which major revision of the card it was written for. */
export const REVISION_FIELD = 'revision';

/** The field of an `ownCard` that holds the label of the import that added it. */
export const IMPORT_FIELD = 'import';

/**
 * The field of an `ownCard` that says whether its sides are Markdown. If its versions conflict, the non-empty one wins.
 */
export const MARKUP_FIELD = 'markup';

/** The fields of a `note` that describe what it's about. */
export const NOTE_TARGET_FIELDS: ReadonlySet<string> = new Set(['module', 'title', 'quote']);

/** The app sets these fields itself, so the learner is never asked to resolve a conflict in them. */
const metadataFields: ReadonlySet<string> = new Set([
  REVISION_FIELD,
  IMPORT_FIELD,
  MARKUP_FIELD,
  ...NOTE_TARGET_FIELDS,
]);

/**
 * Returns the names of the fields that have more than one distinct text, apart from metadata fields. A deleted or blank
 * writing has none.
 */
export const listConflictingFields = (row: WritingRow): readonly string[] =>
  hasWritingContent(row)
    ? listFieldNames(row).filter(
        (field) => !metadataFields.has(field) && listConflictingVersions(row, field).length > 1,
      )
    : [];

export const hasWritingConflict = (row: WritingRow): boolean =>
  hasDeletionConflict(row) || listConflictingFields(row).length > 0;
