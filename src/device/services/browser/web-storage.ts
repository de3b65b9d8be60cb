/**
 * The only module that touches web storage, which holds short strings outside the database: per device in
 * `localStorage`, or per tab in `sessionStorage`. Storage can be blocked or full, so nothing here throws.
 */
import { isLearnerData, storageName, type StorageName } from './storage-names.ts';

type StorageArea = 'localStorage' | 'sessionStorage';

/** Any number of strings in `localStorage`, by ID. One that can't be stored stays in memory until the page is closed. */
export interface StoredRecords {
  readonly read: (id: string) => string | null;
  readonly readAll: () => ReadonlyMap<string, string>;
  /** Returns false if the text is only in memory. */
  readonly write: (id: string, text: string) => boolean;
  readonly remove: (id: string) => void;
  /** Tries again to store the records that are only in memory. Returns false if a reload would still lose some. */
  readonly flush: () => boolean;
}

/** The records that are only in memory, by key. */
const unstoredRecords = new Map<string, string>();
let isReadOnly = (): boolean => false;

/** Returns `null` if nothing is stored under this name, or if storage is blocked. */
export const readWebStorage = (area: StorageArea, name: StorageName, suffix?: string): string | null =>
  readItem(area, storageName(name, suffix));

/** Returns whether the write succeeded. Pass `null` to remove the item. */
export const writeWebStorage = (area: StorageArea, name: StorageName, text: string | null, suffix?: string): boolean =>
  writeItem(area, storageName(name, suffix), text);

/** Returns every key in the area, including those of other courses and apps, or `null` if storage is blocked. */
export const listWebStorageKeys = (area: StorageArea): readonly string[] | null =>
  withStorage(area, (storage) => Object.keys(storage));

/** A record's key is the name, a dot and the record's ID. */
export function openStoredRecords(name: StorageName): StoredRecords {
  // The name's suffix may not have been chosen yet, so it's looked up each time.
  const toKey = (id: string): string => `${storageName(name)}.${id}`;
  const listIds = (keys: Iterable<string>): readonly string[] =>
    [...keys]
      .filter((key) => isLearnerData(key) && key.startsWith(toKey('')))
      .map((key) => key.slice(toKey('').length));
  const read = (id: string) => unstoredRecords.get(toKey(id)) ?? readItem('localStorage', toKey(id));
  const write = (id: string, text: string): boolean => {
    const isStored = writeItem('localStorage', toKey(id), text);
    if (isStored) unstoredRecords.delete(toKey(id));
    else unstoredRecords.set(toKey(id), text);
    return isStored;
  };
  return {
    read,
    readAll: () => {
      const ids = listIds([...(listWebStorageKeys('localStorage') ?? []), ...unstoredRecords.keys()]);
      return new Map(ids.map((id) => [id, read(id) ?? '']));
    },
    write,
    remove: (id) => {
      unstoredRecords.delete(toKey(id));
      writeItem('localStorage', toKey(id), null);
    },
    flush: () => listIds(unstoredRecords.keys()).filter((id) => !write(id, read(id) ?? '')).length === 0,
  };
}

/** Removes whatever the learner has stored in this course, even under a name that this version doesn't know. */
export function clearWebStorage(area: StorageArea, exception?: StorageName): void {
  if (area === 'localStorage') unstoredRecords.clear();
  const keptKey = exception && storageName(exception);
  for (const key of listWebStorageKeys(area)?.filter(isLearnerData) ?? []) {
    if (key !== keptKey) writeItem(area, key, null);
  }
}

/** Makes writes fail while `condition` returns true. Items can still be removed. */
export function blockWritesWhile(condition: () => boolean): void {
  isReadOnly = condition;
}

const readItem = (area: StorageArea, key: string): string | null =>
  withStorage(area, (storage) => storage.getItem(key));

function writeItem(area: StorageArea, key: string, text: string | null): boolean {
  if (text !== null && isReadOnly()) return false;
  return (
    withStorage(area, (storage) => (text === null ? storage.removeItem(key) : storage.setItem(key, text))) !== null
  );
}

/** Returns the result of `run`, or `null` if storage is blocked or full. */
function withStorage<Value>(area: StorageArea, run: (storage: Storage) => Value): Value | null {
  try {
    return run(globalThis[area]);
  } catch {
    return null;
  }
}
