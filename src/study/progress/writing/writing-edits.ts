/** Builds and applies edits to a writing. An edit only replaces or deletes versions that the learner could see. */
import type { EventBody, WritingEdit } from '#study/progress/log/event.ts';
import { MAX_EVENT_CHARACTERS } from '#study/progress/log/log-limits.ts';
import {
  listFieldNames,
  isWritingDeleted,
  MARKUP_FIELD,
  NOTE_TARGET_FIELDS,
  getFieldText,
  type FieldTexts,
  type WritingKind,
  type WritingRow,
} from './writing.ts';

/**
 * Builds an edit that changes some fields of `shownRow`, the row that the learner was looking at. Returns `null` if
 * nothing has changed. Only the text that was shown is replaced, so a conflicting version from another device is left
 * for the learner to resolve.
 */
export function buildWritingEdit(key: string, shownRow: WritingRow | undefined, texts: FieldTexts): WritingEdit | null {
  const hasChanged = (field: string): boolean =>
    Object.hasOwn(texts, field) && texts[field] !== getFieldText(shownRow, field);
  // Editing a side of a formatted card also rewrites its markup field, which tells the replay that any loss of
  // formatting is deliberate (see `plain-text-edits.ts`).
  const markup = texts[MARKUP_FIELD] ?? getFieldText(shownRow, MARKUP_FIELD);
  const changedFields = Object.entries(texts).filter(([field]) => hasChanged(field));
  if (markup !== '' && (hasChanged('prompt') || hasChanged('answer'))) changedFields.push([MARKUP_FIELD, markup]);
  if (changedFields.length === 0) return null;
  if (shownRow === undefined) return { key, texts: Object.fromEntries(changedFields) };
  // Writing over a deleted writing starts from scratch, so its other fields are cleared instead of being restored.
  if (isWritingDeleted(shownRow)) {
    const clearedFields = listFieldNames(shownRow).map((field) => [field, ''] as const);
    return {
      ...buildConflictResolutionEdit(shownRow, Object.fromEntries([...clearedFields, ...changedFields])),
      ...buildUndeleteEdit(shownRow),
    };
  }
  const edit = buildReplacingEdit(
    shownRow,
    Object.fromEntries(changedFields),
    (field, text) => NOTE_TARGET_FIELDS.has(field) || text === getFieldText(shownRow, field),
  );
  return shownRow.deletions.length > 0 ? { ...edit, ...buildUndeleteEdit(shownRow) } : edit;
}

/** Builds an edit that resolves conflicts: each text replaces every version of its field. */
export const buildConflictResolutionEdit = (shownRow: WritingRow, texts: FieldTexts): WritingEdit =>
  buildReplacingEdit(shownRow, texts, () => true);

/** Builds an edit that deletes the row's current versions. A concurrent edit from another device survives it. */
export const buildDeleteEdit = ({ key, versions }: WritingRow): WritingEdit => ({
  key,
  deletes: [...new Set(versions.map(({ version }) => version))],
});

/** Builds an edit that undoes all of a writing's deletions, making its text visible again. */
export const buildUndeleteEdit = ({ key, deletions }: WritingRow): WritingEdit => ({
  key,
  revives: deletions.map(({ version }) => version),
});

function buildReplacingEdit(
  row: WritingRow,
  texts: FieldTexts,
  isReplaced: (field: string, text: string) => boolean,
): WritingEdit {
  const replaces = row.versions
    .filter(({ field, text }) => Object.hasOwn(texts, field) && isReplaced(field, text))
    .map(({ field, version }) => ({ field, version }));
  return { key: row.key, texts, ...(replaces.length > 0 && { replaces }) };
}

/** Reserves 1,000 characters for the event's other fields. */
const MAX_BATCH_CHARACTERS = MAX_EVENT_CHARACTERS - 1000;
export const MAX_EDITS_PER_EVENT = 1000;

/** Packs edits into as few events as the log accepts. `version` must be new, and no two edits may have the same key. */
export function buildTextsWrittenEvents(
  writingKind: WritingKind,
  edits: readonly (WritingEdit | null)[],
  version: string,
): readonly Extract<EventBody, { kind: 'textsWritten' }>[] {
  const nonNullEdits = edits.filter((edit) => edit !== null);
  return splitIntoEventBatches(nonNullEdits).map((batch) => ({
    kind: 'textsWritten',
    of: writingKind,
    version,
    edits: batch,
  }));
}

/** Splits a list into batches that each fit in one event. */
export function splitIntoEventBatches<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  const batches: Item[][] = [];
  let charactersLeft = 0;
  for (const item of items) {
    // Add 1 for the comma between items.
    const length = JSON.stringify(item).length + 1;
    if (length > charactersLeft || batches.at(-1)?.length === MAX_EDITS_PER_EVENT) {
      batches.push([]);
      charactersLeft = MAX_BATCH_CHARACTERS;
    }
    batches.at(-1)?.push(item);
    charactersLeft -= length;
  }
  return batches;
}

/**
 * Returns the row after an edit. `version` is the ID for the texts or deletion that the edit adds, and `at` is its time
 * (UTC ms). This is idempotent: applying the same edit twice gives the same texts as applying it once.
 */
export function applyWritingEdit(row: WritingRow, edit: WritingEdit, version: string, at: number): WritingRow {
  const { texts = {}, replaces = [], deletes, revives = [] } = edit;
  const newVersions = Object.entries(texts).map(([field, text]) => ({ field, text, version, at }));
  const supersededVersions = [...replaces, ...newVersions];
  const remainingVersions = row.versions.filter(
    (existing) =>
      !supersededVersions.some(
        (superseded) => superseded.field === existing.field && superseded.version === existing.version,
      ),
  );
  const deletions = row.deletions.filter(
    (deletion) => deletion.version !== version && !revives.includes(deletion.version),
  );
  return {
    ...row,
    versions: [...remainingVersions, ...newVersions],
    deletions: deletes ? [...deletions, { version, seen: deletes }] : deletions,
    createdAt: row.createdAt || at,
    changedAt: at,
  };
}
