import { expect, test } from 'vitest';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { runRandomSyncSchedule } from '#tests/optional/sync/support/schedule.ts';

/**
 * A schedule here is a seeded random sequence of actions and faults. Set `SYNC_SCHEDULES` to choose how many are run.
 */
const SCHEDULE_COUNT = Number(process.env['SYNC_SCHEDULES'] ?? chooseSweepSize(30, 500));

test(
  `three devices end with equal logs and every typed text, in ${SCHEDULE_COUNT} schedules full of faults`,
  { timeout: 1_800_000 },
  async () => {
    const faultCounts: Record<string, number> = {};
    for (let seed = 1; seed <= SCHEDULE_COUNT; seed++) {
      await runRandomSyncSchedule(seed, faultCounts).catch((cause: unknown) => {
        throw new Error(`The schedule of seed ${seed} has failed.`, { cause });
      });
    }
    const storageFaults = ['emptied storage', 'deleted file', 'damaged file'];
    expect(Object.keys(faultCounts).sort()).toEqual(
      ['error', 'delayed write', 'lost answer', 'wrong clock', 'kill', ...storageFaults].sort(),
    );
  },
);
