import type { LogEvent } from '#study/progress/log/event.ts';
import { readLogInSlices } from './log-slices.ts';
import type { Connection } from './schema.ts';

/** How many of the newest events are looked at one batch at a time, before the whole log is read. */
const NEWEST_EVENTS = 1000;
const BATCHES_PER_TRANSACTION = 50;

/** Finds the wanted events, in any order. If `enough` of them are at the end of the log, it looks no further. */
export async function findEvents(
  connection: Connection,
  isWanted: (event: LogEvent) => boolean,
  enough: number,
): Promise<readonly LogEvent[]> {
  const newest = enough <= NEWEST_EVENTS ? await findNewest(connection, isWanted, enough) : [];
  if (newest.length >= enough) return newest;
  const found: LogEvent[] = [];
  for await (const slice of readLogInSlices(connection))
    for (const event of slice) if (isWanted(event)) found.push(event);
  return found;
}

async function findNewest(
  connection: Connection,
  isWanted: (event: LogEvent) => boolean,
  enough: number,
): Promise<readonly LogEvent[]> {
  const found: LogEvent[] = [];
  const openAt = (range: IDBKeyRange | null) => connection.transaction('log').store.openCursor(range, 'prev');
  let cursor = await openAt(null);
  for (let batches = 1, seen = 0; cursor !== null && seen < NEWEST_EVENTS; batches++) {
    seen += cursor.value.events.length;
    found.push(...cursor.value.events.filter(isWanted));
    if (found.length >= enough) break;
    // A new transaction now and then lets a waiting grade go first.
    const isLong = batches % BATCHES_PER_TRANSACTION === 0;
    cursor = await (isLong ? openAt(IDBKeyRange.upperBound(cursor.key, true)) : cursor.continue());
  }
  return found;
}
