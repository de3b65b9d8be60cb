/**
 * Keeps short texts outside the database. Storage can be denied or full, and the app has to work without these texts.
 * `localStorage` keeps them on the device, and `sessionStorage` in this tab.
 */
import { storageName } from './storage-names.ts';

type Area = 'localStorage' | 'sessionStorage';
type Name = Parameters<typeof storageName>[0];

/** `null` if nothing is kept under this name. */
export function readWebStorage(area: Area, name: Name): string | null {
  try {
    return globalThis[area].getItem(storageName(name));
  } catch {
    return null;
  }
}

/** Returns whether the text is kept now. `null` removes it. */
export function writeWebStorage(area: Area, name: Name, text: string | null): boolean {
  try {
    if (text === null) globalThis[area].removeItem(storageName(name));
    else globalThis[area].setItem(storageName(name), text);
    return true;
  } catch {
    return false;
  }
}
