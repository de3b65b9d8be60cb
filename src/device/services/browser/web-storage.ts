/**
 * Stores short strings outside the database: per device in `localStorage`, or per tab in `sessionStorage`. Storage can
 * be blocked or full, so the app has to work without them.
 */
import { isPageStale } from './deletion-marker.ts';
import { storageName } from './storage-names.ts';

type StorageArea = 'localStorage' | 'sessionStorage';
type StorageKey = Parameters<typeof storageName>[0];

/** Returns `null` if nothing is stored under this name, or if storage is blocked. */
export function readWebStorage(area: StorageArea, name: StorageKey): string | null {
  try {
    return globalThis[area].getItem(storageName(name));
  } catch {
    return null;
  }
}

/** Returns whether the write succeeded. Pass `null` to remove the item. */
export function writeWebStorage(area: StorageArea, name: StorageKey, text: string | null): boolean {
  try {
    if (text === null) globalThis[area].removeItem(storageName(name));
    else openWritableStorage(area).setItem(storageName(name), text);
    return true;
  } catch {
    return false;
  }
}

/** Use this for every write. It throws if storage is blocked, or if another tab has deleted this page's data. */
export function openWritableStorage(area: StorageArea): Storage {
  if (isPageStale()) throw new Error('Another tab has deleted everything.');
  return globalThis[area];
}

/** Removes the learner's work that's stored for this tab alone. */
export function clearTabStorage(): void {
  for (const name of ['labRun', 'typedWords'] as const) writeWebStorage('sessionStorage', name, null);
}
