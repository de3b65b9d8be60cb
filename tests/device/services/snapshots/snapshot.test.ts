import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { selectSnapshotsToDelete, type Snapshot } from '#device/services/snapshots/snapshot.ts';

/** Copies of up to four logs, oldest first. No two copies have the same events. */
const copies = fc
  .array(fc.tuple(fc.constantFrom('restore', 'upgrade', 'deletion', 'week'), fc.nat({ max: 3 })), { maxLength: 20 })
  .map((drawn) =>
    drawn.map(([reason, log], at): Snapshot => ({
      at,
      reason,
      device: `log${log}`,
      events: at,
      digest: `events of ${at}`,
    })),
  );

test('at most five copies are kept, among them the last one of each log and the last one from before a restore', () => {
  fc.assert(
    fc.property(copies, (all) => {
      const outdated = selectSnapshotsToDelete(all);
      expect(all.length - outdated.length).toBe(Math.min(5, all.length));
      for (const one of all) {
        const isLastOfLog = one === all.findLast(({ device }) => device === one.device);
        const isLastBeforeRestore = one === all.findLast(({ reason }) => reason === 'restore');
        if (isLastOfLog || isLastBeforeRestore) expect(outdated).not.toContain(one);
      }
    }),
  );
});
