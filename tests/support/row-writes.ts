import { vi } from 'vitest';
import type { StoredRow } from '#device/storage/schema.ts';

/** Lists the subject of every row that is written or deleted from now on. */
export function watchRowWrites(): readonly string[] {
  const subjects: string[] = [];
  for (const method of ['put', 'delete'] as const) {
    const write: (value: never) => IDBRequest = IDBObjectStore.prototype[method];
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (this: IDBObjectStore, ...given: unknown[]) {
      if (this.name === 'rows') subjects.push(method === 'put' ? (given[0] as StoredRow).subject : String(given[0]));
      return Reflect.apply(write, this, given);
    });
  }
  return subjects;
}
