import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import type { Connection, StoredRow } from './schema.ts';

/** The page can respond between two reads of this many rows. */
const ROWS_PER_READ = 1000;

export async function readRowsOfKind<Kind extends SubjectKind>(
  connection: Connection,
  kind: Kind,
): Promise<readonly RowsByKind[Kind][]> {
  const { store } = connection.transaction('rows');
  const rows: RowsByKind[Kind][] = [];
  // The semicolon is the character after the colon, so the range holds every key that starts with the kind and a colon.
  for (let last: string | undefined = `${kind}:`; last !== undefined;) {
    const range = IDBKeyRange.bound(last, `${kind};`, rows.length > 0, true);
    const slice: readonly StoredRow[] = await store.getAll(range, ROWS_PER_READ);
    rows.push(...slice.map(({ row }) => row as RowsByKind[Kind]));
    last = slice[ROWS_PER_READ - 1]?.subject;
  }
  return rows;
}
