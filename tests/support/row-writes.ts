import { vi } from 'vitest';
import type { StoredRow } from '#device/storage/database/schema.ts';

/** Spies on IndexedDB, and returns a live list of the subject of every row that's written or deleted from now on. */
export function watchRowWrites(): readonly string[] {
  const subjects: string[] = [];
  for (const method of ['put', 'delete'] as const) {
    const originalMethod: (value: never) => IDBRequest = IDBObjectStore.prototype[method];
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (this: IDBObjectStore, ...args: unknown[]) {
      if (this.name === 'rows') subjects.push(method === 'put' ? (args[0] as StoredRow).subject : String(args[0]));
      return Reflect.apply(originalMethod, this, args);
    });
  }
  return subjects;
}
