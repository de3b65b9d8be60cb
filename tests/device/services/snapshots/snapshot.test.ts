import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { selectSnapshotsToDelete, type Snapshot } from '#device/services/snapshots/snapshot.ts';

/** Snapshots of up to four logs, oldest first. No two snapshots have the same events. */
const snapshotsArbitrary = fc
  .array(fc.tuple(fc.constantFrom('restore', 'upgrade', 'deletion', 'week'), fc.nat({ max: 3 })), { maxLength: 20 })
  .map((pairs) =>
    pairs.map(([reason, logNumber], index): Snapshot => ({
      at: index,
      reason,
      device: `log${logNumber}`,
      events: index,
      digest: `events of ${index}`,
    })),
  );

test('at most five snapshots are kept, including the latest of each log and the latest from before a restore', async () => {
  await fc.assert(
    fc.property(snapshotsArbitrary, (snapshots) => {
      const snapshotsToDelete = selectSnapshotsToDelete(snapshots, snapshots.length);
      expect(snapshots.length - snapshotsToDelete.length).toBe(Math.min(5, snapshots.length));
      for (const snapshot of snapshots) {
        const isLastOfLog = snapshot === snapshots.findLast(({ device }) => device === snapshot.device);
        const isLastBeforeRestore = snapshot === snapshots.findLast(({ reason }) => reason === 'restore');
        if (isLastOfLog || isLastBeforeRestore) expect(snapshotsToDelete).not.toContain(snapshot);
      }
    }),
  );
});

test('a routine snapshot doesn’t replace one of the same events from before a restore', () => {
  const beforeRestore: Snapshot = { at: 1, reason: 'restore', device: 'log', events: 1, digest: 'same' };
  const routine: Snapshot = { ...beforeRestore, at: 2, reason: 'week' };
  expect(selectSnapshotsToDelete([beforeRestore, routine], 3)).toEqual([routine]);
});
