import type { StoredRecords } from '#device/services/browser/web-storage.ts';

/** Creates the empty records of a new device, whose storage is never full. */
export function fakeRecords(): StoredRecords {
  const texts = new Map<string, string>();
  return {
    read: (id) => texts.get(id) ?? null,
    readAll: () => texts,
    write: (id, text) => texts.set(id, text).has(id),
    remove: (id) => void texts.delete(id),
    flush: () => true,
  };
}
