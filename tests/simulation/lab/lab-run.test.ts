import { expect, test } from 'vitest';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { createLabRun, RUN_HISTORY_SIZE } from '#simulation/lab/lab-run.ts';
import { buildLabConfig } from '#simulation/lab/lab-config.ts';
import { buildDiagramWindow } from '#view/screens/lab/diagram-window.ts';
import { getLabMoment } from '#simulation/lab/moment.ts';
import { applyMove } from '#simulation/simulator/apply.ts';
import { loadTestLabConfig } from '#tests/view/screens/lab/open-lab.ts';

const always = () => true;

test('the same settings give the same run, however many frames it takes', async () => {
  const setUp = await loadTestLabConfig({ protocol: 'raft', size: 5, seed: 4, rounds: 3 });
  const whole = createLabRun(setUp);
  const sliced = createLabRun(setUp);
  whole.advance(3000, always);
  let looks = 0;
  for (let until = 10; until <= 3000; until += 10) while (!sliced.advance(until, () => ++looks % 3 !== 0));
  expect(sliced.moveCount()).toBe(whole.moveCount());
  expect(sliced.world()).toEqual(whole.world());
});

test('a long run keeps only its latest moves, and the world before them', async () => {
  const setUp = await loadTestLabConfig({ protocol: 'raft', seed: 1 });
  const run = createLabRun(setUp);
  run.advance(60_000, always);
  const kept = run.history();
  expect(run.moveCount()).toBeGreaterThan(2 * RUN_HISTORY_SIZE);
  expect(kept.length).toBeLessThan(2 * RUN_HISTORY_SIZE);
  expect(kept.at(-1)?.world).toBe(run.world());
  expect(applyMove(setUp.config, run.worldBeforeHistory(), kept[0]!.move)).toEqual(kept[0]!.world);
});

test('no protocol breaks an invariant in the lab, even if its clients ask three times', async () => {
  for (const protocol of Object.keys(protocolCatalog)) {
    for (const seed of [1, 2, 3]) {
      const run = createLabRun(await loadTestLabConfig({ protocol, seed, rounds: 3 }));
      for (let made = 0; made < 600 && run.step(); made++);
      expect(run.violation(), `${protocol}, seed ${seed}`).toBeNull();
    }
  }
}, 60_000);

test('a run stops when an invariant breaks and says which one, but can be continued', async () => {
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
    run.advance(100_000, always);
    const violation = run.violation();
    if (violation === null) continue;
    expect(violation).toMatchObject({ invariant: 'Linearizability', step: run.moveCount(), at: run.now() });
    const { history } = violation;
    expect(violation.why).toMatch(/^a read returned \w+, although (the write of|an earlier read)/);
    expect(history?.explanation).toMatch(/no other order explains the read that returned /);
    expect(history?.operations).toContain(history?.cannotPlace);
    expect([...(history?.order.values() ?? [])]).toEqual(
      Array.from({ length: history?.order.size ?? 0 }, (_, at) => at + 1),
    );
    run.advance(100_000, always);
    expect(run.violation()).toBe(violation);
    return;
  }
  expect.fail('no seed breaks it');
});

test('clients ask in as many rounds as the settings say, with new values in each round', async () => {
  const { config } = await loadTestLabConfig({ protocol: 'quorum-register', seed: 1, rounds: 2, clients: 1 });
  expect(config.requests.flat()).toEqual([
    { kind: 'write', value: 'x' },
    { kind: 'write', value: 'x2' },
  ]);
});

test('a node is cut off by cutting all its links, and faults of missing nodes are ignored', async () => {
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
    error: expect.stringMatching(/^Raft: there is no cluster of 8; .*\.$/),
  });
});

test('what the reader does changes nothing that has happened before, and is kept at its place', async () => {
  const setUp = await loadTestLabConfig({ protocol: 'raft', seed: 2 });
  const alone = createLabRun(setUp);
  const touched = createLabRun(setUp);
  for (let made = 0; made < 60; made++) expect(touched.step()).toBe(alone.step());
  touched.makeMove({ kind: 'crash', node: 1 });
  expect(touched.history().slice(0, 60)).toEqual(alone.history());
  expect(touched.history()[60]).toMatchObject({ at: alone.now(), move: { kind: 'crash', node: 1 } });
  expect(touched.currentPath().made).toEqual([{ after: touched.currentPath().steps, index: expect.any(Number) }]);
  // A crashed server cannot crash again.
  touched.makeMove({ kind: 'crash', node: 1 });
  expect(touched.moveCount()).toBe(61);
});

test('the picture ends at the chosen moment, and tapping its last event leads to the same moment', async () => {
  const setUp = await loadTestLabConfig({ protocol: 'raft', seed: 3 });
  const run = createLabRun(setUp);
  for (let made = 0; made < 120; made++) run.step();
  for (const cursor of [0, 30, 119]) {
    const picture = buildDiagramWindow(getLabMoment({ setUp, run }, cursor));
    const latest = picture.latest ?? picture.run.events.length - 1;
    expect(Math.abs(picture.indexOf(latest) - cursor)).toBeLessThanOrEqual(1);
    expect(picture.run.nodes).toHaveLength(setUp.config.size);
  }
});

test('the highlighted event is the message that the caption describes', async () => {
  const setUp = await loadTestLabConfig({ protocol: 'raft', seed: 3, size: 5 });
  const run = createLabRun(setUp);
  for (let made = 0; made < 300; made++) run.step();
  for (const [cursor, { move }] of run.history().entries()) {
    if (move.kind !== 'deliver') continue;
    const picture = buildDiagramWindow(getLabMoment({ setUp, run }, cursor));
    const { from, to } = move.packet;
    expect(picture.run.events[picture.latest ?? -1]).toMatchObject({ from: `n${from}`, to: `n${to}` });
  }
});
