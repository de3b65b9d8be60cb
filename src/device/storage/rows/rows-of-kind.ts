import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import type { Connection, StoredRow } from '#device/storage/database/schema.ts';

/** Rows are read in slices, so that the page can respond in between. */
const ROWS_PER_READ = 1000;

export async function readRowsOfKind<Kind extends SubjectKind>(
  connection: Connection,
  kind: Kind,
): Promise<readonly RowsByKind[Kind][]> {
  const { store } = connection.transaction('rows');
  const rows: RowsByKind[Kind][] = [];
  // `;` is the character after `:`, so this range covers every key that starts with `<kind>:`.
  for (let lastKey: string | undefined = `${kind}:`; lastKey !== undefined;) {
    // After the first slice, `lastKey` has already been read, so the lower bound is exclusive.
    const range = IDBKeyRange.bound(lastKey, `${kind};`, rows.length > 0, true);
    const slice: readonly StoredRow[] = await store.getAll(range, ROWS_PER_READ);
    rows.push(...slice.map(({ row }) => row as RowsByKind[Kind]));
    // This is `undefined` if the slice wasn't full, which ends the loop.
    lastKey = slice[ROWS_PER_READ - 1]?.subject;
  }
  return rows;
}
