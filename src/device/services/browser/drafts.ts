/**
 * Stores typed text that can't go into the log yet, such as a half-written card or a note that's too long, until the
 * learner saves or discards it. Drafts are in `localStorage`, because its writes finish before the page can be closed.
 * Each save uses a new key and removes the previous one, so two tabs never overwrite each other's text.
 */
import { parseJsonOrNull } from '#base/parse-json.ts';
import { newToken } from '#device/storage/new-token.ts';
import { openStoredRecords } from './web-storage.ts';

interface StoredDraft {
  /** Identifies what's being written, for example `card <id>`. */
  readonly subject: string;
  /** A sequence number, which is highest for the latest draft. */
  readonly number: number;
  readonly value: unknown;
}

export interface Draft<Value> {
  /** What the learner had typed when the draft was opened. */
  readonly restored: Value | undefined;
  /** Returns false if storage is full or blocked, in which case the draft only lasts until the page is closed. */
  readonly save: (value: Value) => boolean;
  readonly remove: () => void;
}

const records = openStoredRecords('drafts');

/** Resumes the latest draft for this subject, or starts a new one. */
export function openDraft<Value>(subject: string): Draft<Value> {
  return createDraftHandle(
    subject,
    listAllDrafts().findLast(([, draft]) => draft.subject === subject),
  );
}

/** Starts a new draft for this subject, and leaves any existing drafts alone. */
export const createDraft = <Value>(subject: string): Draft<Value> => createDraftHandle(subject, undefined);

/** Returns every draft whose subject starts with `prefix`, latest first. */
export function findDraftsByPrefix<Value>(prefix: string): readonly Draft<Value>[] {
  const matches = listAllDrafts().filter(([, { subject }]) => subject.startsWith(prefix));
  return matches.toReversed().map((entry) => createDraftHandle(entry[1].subject, entry));
}

function createDraftHandle<Value>(
  subject: string,
  existingEntry: readonly [key: string, draft: StoredDraft] | undefined,
): Draft<Value> {
  let key = existingEntry?.[0];
  const remove = (): void => {
    if (key !== undefined) records.remove(key);
    key = undefined;
  };
  return {
    restored: existingEntry?.[1].value as Value | undefined,
    save: (value) => {
      const sequenceNumber = 1 + (listAllDrafts().at(-1)?.[1].number ?? 0);
      const newKey = newToken();
      const isStored = records.write(newKey, JSON.stringify({ subject, number: sequenceNumber, value }));
      remove();
      key = newKey;
      return isStored;
    },
    remove,
  };
}

/** Returns all drafts as one string, so that it can be searched for image IDs. */
export const serialiseAllDrafts = (): string => JSON.stringify(listAllDrafts());

/** Returns each draft with its key, oldest first. */
function listAllDrafts(): readonly (readonly [key: string, draft: StoredDraft])[] {
  const drafts = [...records.readAll()].flatMap(([key, text]) => {
    const draft = parseJsonOrNull(text) as Partial<StoredDraft> | null;
    return typeof draft?.subject === 'string' ? [[key, draft as StoredDraft] as const] : [];
  });
  return drafts.sort(([, a], [, b]) => a.number - b.number);
}
