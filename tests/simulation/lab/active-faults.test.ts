import { expect, test } from 'vitest';
import { listActiveFaults } from '#simulation/lab/active-faults.ts';
import { createLabRun } from '#simulation/lab/lab-run.ts';
import { loadTestLabConfig } from '#tests/view/screens/lab/open-lab.ts';

test('loss and duplication are each listed until they are repaired', async () => {
  const setUp = await loadTestLabConfig({ protocol: 'raft', seed: 1, loss: 0.1, duplication: 0.25 });
  const run = createLabRun(setUp);
  const listed = () => listActiveFaults(setUp, run.world(), run.currentPath()).map(({ text }) => text);
  expect(listed()).toEqual(['Messages: 10% lost, 25% duplicated']);
  run.repairNetwork('loss');
  expect(listed()).toEqual(['Messages: 25% duplicated']);
  run.repairNetwork('duplication');
  expect(listed()).toEqual([]);
});
