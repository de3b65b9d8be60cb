import { expect, it } from 'vitest';
import { operationCounterEntry } from '#simulation/protocols/operation-counter/entry.ts';
import { SETTLING_SEED_COUNT } from './protocol-runs.ts';
import { describeUnsettledRun } from './unsettled-run.ts';

it('a run that never settles is described by a transcript of its last moves and a summary of each node', () => {
  const example = operationCounterEntry.example('lossesAreNotMended');
  const link = { latency: [1, 1], loss: 1, duplication: 0 } as const;
  const lossyExample = { ...example, invariants: [], timed: { link, thinkTime: [2, 2] as const } };
  expect(describeUnsettledRun(lossyExample, 100)).toBe(`\
${SETTLING_SEED_COUNT} of ${SETTLING_SEED_COUNT} runs have not settled by 100. The first one has seed 0, and ends like this:
At the start
2.0  A asks: increment
    A sends increment no. 1 to B
    A has its answer: done
2.0  B asks: increment
    B sends increment no. 1 to A
    B has its answer: done
3.0  Lose increment no. 1 from A to B
3.0  Lose increment no. 1 from B to A
4.0  A asks: increment
    A sends increment no. 1 to B
    A has its answer: done
5.0  Lose increment no. 1 from A to B
In the end
    A is up: value 2 (on disk); B confirmed 0 of 2 (on disk); increments heard of [2:A, 0:B] (on disk)
    B is up: value 1 (on disk); A confirmed 0 of 1 (on disk); increments heard of [0:A, 1:B] (on disk)`);
});
