import { expect, test } from 'vitest';
import { listActiveFaults } from '#optional/lab/rules/active-faults.ts';
import { createLabRun } from '#optional/lab/rules/lab-run.ts';
import { loadTestLabConfig } from '#tests/optional/lab/screens/open-lab.ts';

test('loss and duplication are each listed until they are repaired', async () => {
  const labConfig = await loadTestLabConfig({ protocol: 'raft', seed: 1, loss: 0.1, duplication: 0.25 });
  const run = createLabRun(labConfig);
  const listFaultTexts = () => listActiveFaults(labConfig, run.world(), run.currentPath()).map(({ text }) => text);
  expect(listFaultTexts()).toEqual(['Messages: 10% lost, 25% duplicated']);
  run.repairNetwork('loss');
  expect(listFaultTexts()).toEqual(['Messages: 25% duplicated']);
  run.repairNetwork('duplication');
  expect(listFaultTexts()).toEqual([]);
});
