import type { LogEvent } from '#study/progress/log/event.ts';
import { readLogInSlices } from './log-slices.ts';
import type { Connection } from '#device/storage/database/schema.ts';

/** How many of the newest events are scanned batch by batch, before falling back to reading the whole log. */
const MAX_RECENT_EVENTS = 1000;
const BATCHES_PER_TRANSACTION = 50;

/**
 * Returns the matching events, in any order. If at least `targetCount` matches are near the end of the log, it returns
 * just those. Otherwise it reads the whole log and returns every match.
 */
export async function findEvents(
  connection: Connection,
  isMatch: (event: LogEvent) => boolean,
  targetCount: number,
): Promise<readonly LogEvent[]> {
  const recentMatches =
    targetCount <= MAX_RECENT_EVENTS ? await findRecentEvents(connection, isMatch, targetCount) : [];
  if (recentMatches.length >= targetCount) return recentMatches;
  const matches: LogEvent[] = [];
  for await (const slice of readLogInSlices(connection)) {
    for (const event of slice) if (isMatch(event)) matches.push(event);
  }
  return matches;
}

/** Scans backwards from the end of the log, until it has `targetCount` matches or has read `MAX_RECENT_EVENTS`. */
async function findRecentEvents(
  connection: Connection,
  isMatch: (event: LogEvent) => boolean,
  targetCount: number,
): Promise<readonly LogEvent[]> {
  const matches: LogEvent[] = [];
  const openReverseCursor = (range: IDBKeyRange | null) =>
    connection.transaction('log').store.openCursor(range, 'prev');
  let cursor = await openReverseCursor(null);
  for (let batchCount = 1, scannedCount = 0; cursor !== null && scannedCount < MAX_RECENT_EVENTS; batchCount++) {
    scannedCount += cursor.value.events.length;
    matches.push(...cursor.value.events.filter(isMatch));
    if (matches.length >= targetCount) break;
    // Start a new transaction periodically, so that a grade that's waiting to be saved can go first.
    const shouldRestartTransaction = batchCount % BATCHES_PER_TRANSACTION === 0;
    cursor = await (shouldRestartTransaction
      ? openReverseCursor(IDBKeyRange.upperBound(cursor.key, true))
      : cursor.continue());
  }
  return matches;
}
