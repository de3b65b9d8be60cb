/**
 * Stores short strings outside the database: per device in `localStorage`, or per tab in `sessionStorage`. Storage can
 * be blocked or full, so the app has to work without them.
 */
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
    else globalThis[area].setItem(storageName(name), text);
    return true;
  } catch {
    return false;
  }
}
