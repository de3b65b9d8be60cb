import { expect, test } from 'vitest';
import { createLabRun } from '#lab/lab-run.ts';
import { landmarksOf } from '#lab/landmarks.ts';
import { healthyNetwork } from '#lab/settings.ts';
import { takeTo } from '#lab/start-run.ts';
import { setUpOf } from '#tests/screens/lab/open-lab.ts';

test('when a server returns with a higher term, the history says that the leader steps down, and why', async () => {
  const faults = [
    { at: 600, kind: 'cut', node: 2 },
    { at: 3000, kind: 'heal', node: 2 },
  ] as const;
  const setUp = await setUpOf({ protocol: 'raft', size: 5, seed: 1, ...healthyNetwork, faults });
  const run = createLabRun(setUp);
  takeTo(run, 4500);
  const told = landmarksOf(setUp, run.before(), run.kept()).filter(({ kind }) => kind !== 'commit');
  expect(told.slice(0, 5).map(({ text }) => text)).toEqual([
    'B is in charge now: leader, term 1',
    'C is cut off',
    'C is reconnected',
    expect.stringMatching(/^B steps down because it sees C’s higher term: follower, term \d+$/),
    expect.stringMatching(/^[A-E] is in charge now/),
  ]);
});
