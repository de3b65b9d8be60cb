import { afterEach, expect, test, vi } from 'vitest';
import { releases } from '#tests/released/samples.ts';
import { courseOfCommit, lacksHistory } from '#tests/support/other-commits.ts';
import { collisionsOf, fixedRuns, layoutOf, misorderedIn } from './fixed-runs.ts';

afterEach(() => void vi.unstubAllEnvs());

test.skipIf(lacksHistory(...releases)).each(releases)(
  'the runs of the course of %s lay out in order, without collisions',
  (release) => {
    vi.stubEnv('COURSE', courseOfCommit(release));
    const runs = fixedRuns();
    expect(runs).not.toEqual([]);
    for (const { name, run } of runs) {
      expect.soft([...misorderedIn(run), ...collisionsOf(layoutOf(run))], name).toEqual([]);
    }
  },
);
