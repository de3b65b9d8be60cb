/** Makes the changes to a writing, and applies them. A change names only what the learner had in front of them. */
import type { EventBody, WritingEdit } from '#study/progress/log/event.ts';
import { MAX_EVENT_CHARACTERS } from '#study/progress/log/log-limits.ts';
import {
  listFieldNames,
  isWritingDeleted,
  MARKUP_FIELD,
  getFieldText,
  type FieldTexts,
  type WritingKind,
  type WritingRow,
} from './writing.ts';

/**
 * Changes some fields of `shown`, the row that the learner was looking at. Returns `null` if nothing differs. Only the
 * text that was shown is replaced, so a rival from another device still waits for a choice.
 */
export function buildWritingEdit(key: string, shown: WritingRow | undefined, texts: FieldTexts): WritingEdit | null {
  const differs = (field: string): boolean =>
    Object.hasOwn(texts, field) && texts[field] !== getFieldText(shown, field);
  // A new side of a formatted card names its markup again, which tells it from a side that an older release has written.
  const markup = texts[MARKUP_FIELD] ?? getFieldText(shown, MARKUP_FIELD);
  const changed = Object.entries(texts).filter(([field]) => differs(field));
  if (markup !== '' && (differs('prompt') || differs('answer'))) changed.push([MARKUP_FIELD, markup]);
  if (changed.length === 0) return null;
  if (shown === undefined) return { key, texts: Object.fromEntries(changed) };
  // Writing in the place of something deleted starts afresh, so its other fields must not come back.
  if (isWritingDeleted(shown)) {
    const emptied = listFieldNames(shown).map((field) => [field, ''] as const);
    return {
      ...buildConflictResolutionEdit(shown, Object.fromEntries([...emptied, ...changed])),
      ...buildUndeleteEdit(shown),
    };
  }
  const edit = replacing(shown, Object.fromEntries(changed), (field, text) => text === getFieldText(shown, field));
  return shown.deletions.length > 0 ? { ...edit, ...buildUndeleteEdit(shown) } : edit;
}

/** Settles fields: each text replaces all versions of its field. */
export const buildConflictResolutionEdit = (shown: WritingRow, texts: FieldTexts): WritingEdit =>
  replacing(shown, texts, () => true);

export const buildDeleteEdit = ({ key, versions }: WritingRow): WritingEdit => ({
  key,
  deletes: [...new Set(versions.map(({ version }) => version))],
});

/** Takes back the deletions of a writing, whose texts then show again. */
export const buildUndeleteEdit = ({ key, deletions }: WritingRow): WritingEdit => ({
  key,
  revives: deletions.map(({ version }) => version),
});

function replacing(
  row: WritingRow,
  texts: FieldTexts,
  isReplaced: (field: string, text: string) => boolean,
): WritingEdit {
  const replaces = row.versions
    .filter(({ field, text }) => Object.hasOwn(texts, field) && isReplaced(field, text))
    .map(({ field, version }) => ({ field, version }));
  return { key: row.key, texts, ...(replaces.length > 0 && { replaces }) };
}

/** Leaves room in an event for everything but its edits. */
const MOST_EDIT_CHARACTERS = MAX_EVENT_CHARACTERS - 1000;
export const MAX_EDITS_PER_EVENT = 1000;

/** Packs edits into as few events as the log accepts. `version` must be new, and no two edits may have the same key. */
export function buildTextsWrittenEvents(
  of: WritingKind,
  edits: readonly (WritingEdit | null)[],
  version: string,
): readonly Extract<EventBody, { kind: 'textsWritten' }>[] {
  const made = edits.filter((edit) => edit !== null);
  return splitIntoEventBatches(made).map((batch) => ({ kind: 'textsWritten', of, version, edits: batch }));
}

/** Splits a list into parts that each fit into an event. */
export function splitIntoEventBatches<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  const batches: Item[][] = [];
  let room = 0;
  for (const item of items) {
    const length = JSON.stringify(item).length + 1;
    if (length > room || batches.at(-1)?.length === MAX_EDITS_PER_EVENT) {
      batches.push([]);
      room = MOST_EDIT_CHARACTERS;
    }
    batches.at(-1)?.push(item);
    room -= length;
  }
  return batches;
}

/** Applying the same edit twice gives the same texts as applying it once. */
export function applyWritingEdit(row: WritingRow, edit: WritingEdit, version: string, at: number): WritingRow {
  const { texts = {}, replaces = [], deletes, revives = [] } = edit;
  const written = Object.entries(texts).map(([field, text]) => ({ field, text, version, at }));
  const gone = [...replaces, ...written];
  const kept = row.versions.filter(
    (old) => !gone.some((one) => one.field === old.field && one.version === old.version),
  );
  const deletions = row.deletions.filter((old) => old.version !== version && !revives.includes(old.version));
  return {
    ...row,
    versions: [...kept, ...written],
    deletions: deletes ? [...deletions, { version, seen: deletes }] : deletions,
    createdAt: row.createdAt || at,
    changedAt: at,
  };
}
