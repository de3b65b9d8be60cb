/**
 * Keeps typed text that cannot go into the log yet, such as a half-written card or a note that is too long, until the
 * learner saves or discards it. Drafts are in `localStorage`, because a write there is finished before the page can be
 * closed. Every change gets a key of its own and removes the one before, so two tabs never overwrite each other's text.
 */
import { newToken } from '#device/storage/new-token.ts';
import { writeWebStorage, readWebStorage } from './web-storage.ts';
import { storageName } from './storage-names.ts';

interface StoredDraft {
  /** What is being written, for example `card <id>`. */
  readonly subject: string;
  /** The latest draft has the largest number. */
  readonly number: number;
  readonly value: unknown;
}

export interface Draft<Value> {
  /** What the learner had typed when the draft was opened. */
  readonly restored: Value | undefined;
  /** Returns false if the browser has no room or allows no storage, so that the draft only lasts as long as the page. */
  readonly save: (value: Value) => boolean;
  readonly remove: () => void;
}

/** The drafts that could not be stored, by key. */
const inMemory = new Map<string, StoredDraft>();

/** Goes on with the latest draft of this subject. */
export function openDraft<Value>(subject: string): Draft<Value> {
  return draftFrom(
    subject,
    allDrafts().findLast(([, draft]) => draft.subject === subject),
  );
}

/** Begins another draft of this subject, and leaves the earlier ones as they are. */
export const createDraft = <Value>(subject: string): Draft<Value> => draftFrom(subject, undefined);

/** Every draft whose subject begins with `prefix`, the latest first. */
export function findDraftsByPrefix<Value>(prefix: string): readonly Draft<Value>[] {
  const found = allDrafts().filter(([, { subject }]) => subject.startsWith(prefix));
  return found.toReversed().map((stored) => draftFrom(stored[1].subject, stored));
}

function draftFrom<Value>(
  subject: string,
  latest: readonly [key: string, draft: StoredDraft] | undefined,
): Draft<Value> {
  let key = latest?.[0];
  const remove = (): void => {
    if (key !== undefined) removeDraft(key);
    key = undefined;
  };
  return {
    restored: latest?.[1].value as Value | undefined,
    save: (value) => {
      const number = 1 + (allDrafts().at(-1)?.[1].number ?? 0);
      const newKey = keyPrefix() + newToken();
      const isStored = store(newKey, { subject, number, value });
      remove();
      key = newKey;
      return isStored;
    },
    remove,
  };
}

/** All drafts as one text, in which the pictures that they name can be found. */
export const serialiseAllDrafts = (): string => JSON.stringify(allDrafts());

export function removeAllDrafts(): void {
  for (const [key] of allDrafts()) removeDraft(key);
}

/** The card that an earlier release kept for this tab, if it has this name. It is handed out only once. */
export function takeLegacyDraft(name: string): object | undefined {
  const { card, ...fields } = (parsed(readWebStorage('sessionStorage', 'typedWords')) ?? {}) as {
    readonly card?: string;
  };
  if (card !== name) return undefined;
  writeWebStorage('sessionStorage', 'typedWords', null);
  return fields;
}

const keyPrefix = (): string => `${storageName('drafts')}.`;

/** Each draft with its key, the latest last. */
function allDrafts(): readonly (readonly [key: string, draft: StoredDraft])[] {
  return [...storedDrafts(), ...inMemory].sort(([, one], [, other]) => one.number - other.number);
}

function storedDrafts(): readonly (readonly [key: string, draft: StoredDraft])[] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(keyPrefix()));
    return keys.flatMap((key) => {
      const draft = parsed(localStorage.getItem(key)) as Partial<StoredDraft> | null;
      return typeof draft?.subject === 'string' ? [[key, draft as StoredDraft] as const] : [];
    });
  } catch {
    return [];
  }
}

function store(key: string, draft: StoredDraft): boolean {
  try {
    localStorage.setItem(key, JSON.stringify(draft));
    return true;
  } catch {
    inMemory.set(key, draft);
    return false;
  }
}

function removeDraft(key: string): void {
  if (!inMemory.delete(key)) localStorage.removeItem(key);
}

function parsed(json: string | null): unknown {
  try {
    return JSON.parse(json ?? 'null');
  } catch {
    return null;
  }
}
