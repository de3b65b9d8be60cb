/** Browsers read rows much faster than they write them, so a rebuild only writes the rows that differ. */
import type { ReplayedRows } from '#study/progress/projections/replay.ts';
import type { Subject } from '#study/progress/projections/rows.ts';
import type { StoredRow } from '#device/storage/database/schema.ts';
import { toStoredRow } from './update-rows.ts';

export interface RowChanges {
  readonly removedSubjects: readonly Subject[];
  readonly changedRows: readonly StoredRow[];
}

export function findRowChanges(oldRows: readonly StoredRow[], rebuiltRows: ReplayedRows): RowChanges {
  const oldRowsBySubject = new Map(oldRows.map((storedRow) => [storedRow.subject, storedRow]));
  return {
    removedSubjects: [...oldRowsBySubject.keys()].filter((subject) => !rebuiltRows.has(subject)),
    changedRows: Array.from(rebuiltRows, ([subject, row]) => toStoredRow(subject, row)).filter(
      (storedRow) => !isIdentical(storedRow, oldRowsBySubject.get(storedRow.subject)),
    ),
  };
}

/**
 * Stricter than `isDeepEqual`, because a row that's kept must be exactly what the replay produced, down to the order of
 * its keys and the keys that are `undefined`. Objects such as dates never compare equal, but rows don't contain any.
 */
function isIdentical(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return Object.is(a, b);
  const prototype: unknown = Object.getPrototypeOf(a);
  if (prototype !== Object.getPrototypeOf(b)) return false;
  if (a instanceof Map || a instanceof Set) return isIdentical([...a], [...(b as Iterable<unknown>)]);
  if (Array.isArray(a) ? a.length !== (b as unknown[]).length : prototype !== Object.prototype) return false;
  const keysA = Object.keys(a);
  const keysB = Object.keys(b);
  const isSameEntry = (key: string, index: number): boolean =>
    key === keysB[index] && isIdentical(Reflect.get(a, key), Reflect.get(b, key));
  return keysA.length === keysB.length && keysA.every(isSameEntry);
}
