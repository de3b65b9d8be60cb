import { expect, test } from 'vitest';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { createLabRun, RUN_HISTORY_SIZE } from '#optional/lab/rules/lab-run.ts';
import { buildLabConfig } from '#optional/lab/rules/lab-config.ts';
import { buildDiagramWindow } from '#optional/lab/screens/diagram-window.ts';
import { getLabMoment } from '#optional/lab/rules/moment.ts';
import { applyMove } from '#simulation/simulator/apply.ts';
import { loadTestLabConfig } from '#tests/optional/lab/screens/open-lab.ts';

const alwaysContinue = () => true;

test('the same settings give the same run, however many frames it’s spread over', async () => {
  const labConfig = await loadTestLabConfig({ protocol: 'raft', size: 5, seed: 4, rounds: 3 });
  const uninterruptedRun = createLabRun(labConfig);
  const slicedRun = createLabRun(labConfig);
  uninterruptedRun.advance(3000, alwaysContinue);
  let continueChecks = 0;
  // Advance 10 ms at a time. Every third check interrupts the run, and the inner loop resumes it.
  for (let until = 10; until <= 3000; until += 10) while (!slicedRun.advance(until, () => ++continueChecks % 3 !== 0));
  expect(slicedRun.moveCount()).toBe(uninterruptedRun.moveCount());
  expect(slicedRun.world()).toEqual(uninterruptedRun.world());
});

test('a long run keeps only its latest moves, and the world before them', async () => {
  const labConfig = await loadTestLabConfig({ protocol: 'raft', seed: 1 });
  const run = createLabRun(labConfig);
  run.advance(60_000, alwaysContinue);
  const history = run.history();
  expect(run.moveCount()).toBeGreaterThan(2 * RUN_HISTORY_SIZE);
  expect(history.length).toBeLessThan(2 * RUN_HISTORY_SIZE);
  expect(history.at(-1)?.world).toBe(run.world());
  expect(applyMove(labConfig.config, run.getStateAt(-1).world, history[0]!.move)).toEqual(history[0]!.world);
});

test('no protocol violates an invariant in the lab, even with three rounds of requests', async () => {
  for (const protocol of Object.keys(protocolCatalog)) {
    for (const seed of [1, 2, 3]) {
      const run = createLabRun(await loadTestLabConfig({ protocol, seed, rounds: 3 }));
      for (let moveCount = 0; moveCount < 600 && run.step(); moveCount++);
      expect(run.violation(), `${protocol}, seed ${seed}`).toBeNull();
    }
  }
}, 60_000);

test('a run stops when an invariant is violated and says which one, but can be continued', async () => {
  // Try seeds until one violates linearizability, and check only that run.
  for (let seed = 1; seed < 200; seed++) {
    const run = createLabRun(
      await loadTestLabConfig({
        protocol: 'quorum-register',
        broken: 'quorumsDoNotOverlap',
        seed,
        rounds: 8,
        latency: [1, 80],
      }),
    );
    run.advance(100_000, alwaysContinue);
    const violation = run.violation();
    if (violation === null) continue;
    expect(violation).toMatchObject({ invariant: 'Linearizability', step: run.moveCount(), at: run.now() });
    const { history } = violation;
    expect(violation.why).toMatch(/^a read returned \w+, although (the write of|an earlier read)/);
    expect(history?.explanation).toMatch(/no other order explains the read that returned /);
    expect(history?.operations).toContain(history?.cannotPlace);
    // The operations that can be ordered are numbered 1, 2, 3 and so on.
    expect([...(history?.order.values() ?? [])]).toEqual(
      Array.from({ length: history?.order.size ?? 0 }, (_, index) => index + 1),
    );
    run.advance(100_000, alwaysContinue);
    expect(run.violation()).toBe(violation);
    return;
  }
  expect.fail('no seed breaks it');
});

test('clients make as many rounds of requests as the settings say, with new values in each round', async () => {
  const { config } = await loadTestLabConfig({ protocol: 'quorum-register', seed: 1, rounds: 2, clients: 1 });
  expect(config.requests.flat()).toEqual([
    { kind: 'write', value: 'x' },
    { kind: 'write', value: 'x2' },
  ]);
});

test('a node is cut off by cutting all its links, and faults on nonexistent nodes are ignored', async () => {
  const { timed, faults } = await loadTestLabConfig({
    protocol: 'gossip',
    seed: 1,
    faults: [
      { at: 5, kind: 'cut', node: 1 },
      { at: 6, kind: 'crash', node: 7 },
    ],
  });
  expect(faults).toEqual([{ at: 5, kind: 'cut', node: 1 }]);
  expect(timed.faults?.map(({ move }) => move)).toEqual([
    { kind: 'cut', between: [0, 1] },
    { kind: 'cut', between: [1, 2] },
  ]);
});

test('if the protocol does not support a setting, the lab explains that in a sentence', async () => {
  const entry = await protocolCatalog['raft']!();
  expect(buildLabConfig(entry, { protocol: 'raft', seed: 1, size: 8 })).toEqual({
    ok: false,
    error: expect.stringMatching(/^Raft: the cluster size must be 2, 3, 4, 5, 6 or 7, not 8\.$/),
  });
});

test('a manual move doesn’t change earlier history, and is recorded at the point where it was made', async () => {
  const labConfig = await loadTestLabConfig({ protocol: 'raft', seed: 2 });
  const untouchedRun = createLabRun(labConfig);
  const runWithCrash = createLabRun(labConfig);
  for (let moveCount = 0; moveCount < 60; moveCount++) expect(runWithCrash.step()).toBe(untouchedRun.step());
  runWithCrash.makeMove({ kind: 'crash', node: 1 });
  expect(runWithCrash.history().slice(0, 60)).toEqual(untouchedRun.history());
  expect(runWithCrash.history()[60]).toMatchObject({ at: untouchedRun.now(), move: { kind: 'crash', node: 1 } });
  expect(runWithCrash.currentPath().made).toEqual([
    { after: runWithCrash.currentPath().steps, index: expect.any(Number) },
  ]);
  // A crashed server cannot crash again.
  runWithCrash.makeMove({ kind: 'crash', node: 1 });
  expect(runWithCrash.moveCount()).toBe(61);
});

test('the diagram ends at the chosen moment, and tapping its last event leads to the same moment', async () => {
  const labConfig = await loadTestLabConfig({ protocol: 'raft', seed: 3 });
  const run = createLabRun(labConfig);
  for (let moveCount = 0; moveCount < 120; moveCount++) run.step();
  for (const cursor of [0, 30, 119]) {
    const diagram = buildDiagramWindow(getLabMoment({ setUp: labConfig, run }, cursor));
    const latestEventIndex = diagram.lastMoveEventIndex ?? diagram.run.events.length - 1;
    expect(Math.abs(diagram.toHistoryIndex(latestEventIndex) - cursor)).toBeLessThanOrEqual(1);
    expect(diagram.run.nodes).toHaveLength(labConfig.config.size);
  }
});

test('the highlighted event is the message that the caption describes', async () => {
  const labConfig = await loadTestLabConfig({ protocol: 'raft', seed: 3, size: 5 });
  const run = createLabRun(labConfig);
  for (let moveCount = 0; moveCount < 300; moveCount++) run.step();
  for (const [cursor, { move }] of run.history().entries()) {
    if (move.kind !== 'deliver') continue;
    const diagram = buildDiagramWindow(getLabMoment({ setUp: labConfig, run }, cursor));
    const { from, to } = move.packet;
    expect(diagram.run.events[diagram.lastMoveEventIndex ?? -1]).toMatchObject({ from: `n${from}`, to: `n${to}` });
  }
});
