import { afterEach, expect, test, vi } from 'vitest';
import { releases } from '#tests/released/samples.ts';
import { ensureCommitCourse, isGitHistoryMissing } from '#tests/support/other-commits.ts';
import { listLabelCollisions, listFixedRuns, layOutFixedRun, findMisorderedEvents } from './fixed-runs.ts';

afterEach(() => void vi.unstubAllEnvs());

test.skipIf(isGitHistoryMissing(...releases)).each(releases)(
  'the runs in the course from %s are laid out in order, without collisions',
  (release) => {
    // Get the path of that release's course. `listFixedRuns` reads the course that `COURSE` points to.
    vi.stubEnv('COURSE', ensureCommitCourse(release));
    const runs = listFixedRuns();
    expect(runs).not.toEqual([]);
    for (const { name, run } of runs) {
      expect.soft([...findMisorderedEvents(run), ...listLabelCollisions(layOutFixedRun(run))], name).toEqual([]);
    }
  },
);
