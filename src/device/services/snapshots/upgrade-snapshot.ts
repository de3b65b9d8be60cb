import { sortEvents } from '#study/progress/log/event-order.ts';
import { readEventsAtAnyVersion, readAnyVersion } from '#device/storage/database/any-version.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { systemClock } from '#device/services/browser/clock.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { saveSnapshot } from './save-snapshot.ts';
import { openSnapshotCache } from './snapshot-cache.ts';

/** Takes a snapshot of the log exactly as an older version of the app left it. Rejects if the device is full. */
export async function snapshotBeforeUpgrade(): Promise<void> {
  const log = await readAnyVersion(storageName('database'), async (connection) => ({
    head: await connection.get('meta', 'head'),
    events: sortEvents(await readEventsAtAnyVersion(connection)),
  }));
  if (!log?.head || log.events.length === 0) return;
  const { at } = systemClock.now();
  const { device } = log.head;
  const content = { text: serialiseBackup(log.events, device, at), device, events: log.events.length };
  await saveSnapshot(await openSnapshotCache(), content, 'upgrade', at);
}
