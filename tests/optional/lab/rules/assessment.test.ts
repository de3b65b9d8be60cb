import { expect, test } from 'vitest';
import { assessLabSettings, validateLabSettings } from '#optional/lab/rules/assessment.ts';
import { createLabRun } from '#optional/lab/rules/lab-run.ts';
import { healthyNetwork, type LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { fuzzForViolation, listMovesWithinBounds } from '#optional/lab/rules/fuzz-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { searchProtocol } from '#device/workers/protocol-search.ts';
import {
  openLabModel,
  openOnOtherDevice,
  serialiseRunPosition,
  getRunProgress,
  loadTestLabConfig,
} from '#tests/optional/lab/screens/open-lab.ts';

const register = await protocolCatalog['quorum-register']!();
const raft = await protocolCatalog['raft']!();
const rangeFromOne = (max: number) => Array.from({ length: max }, (_, index) => index + 1);

/** Every R and W for one to seven replicas, each with five combinations of the other options. */
const quorumSettings = rangeFromOne(7).flatMap((size) =>
  rangeFromOne(size).flatMap((r) =>
    rangeFromOne(size).flatMap((w) =>
      [
        {},
        { writesBack: false },
        { standIns: 1 },
        { standIns: 2, asksVersion: true },
        { writesBack: false, asksVersion: true },
      ].map((extraOptions): LabSettings => ({
        protocol: 'quorum-register',
        seed: 1,
        size,
        options: { r, w, ...extraOptions },
      })),
    ),
  ),
);
const filterByAssessment = (kind: string) =>
  quorumSettings.filter((settings) => assessLabSettings(register, settings)?.kind === kind);

test('every choice of N, R and W that is assessed as unsafe has a run that violates linearizability', async () => {
  expect(filterByAssessment('unsafe').length + filterByAssessment('sound').length).toBe(quorumSettings.length);
  for (const settings of filterByAssessment('unsafe')) {
    const model = await openLabModel(settings);
    model.showUnsafeRun();
    expect(getRunProgress(model).run.violation()?.invariant, JSON.stringify(settings)).toBe('Linearizability');
  }
});

test('fuzzing finds no violation for any choice of N, R and W that is assessed as sound', () => {
  for (const { size, options } of filterByAssessment('sound').filter((settings) => settings.size! <= 4)) {
    for (const seed of rangeFromOne(15)) {
      expect(fuzzForViolation(register.example(undefined, size, options), seed)).toBeNull();
    }
  }
});

test('a register’s unsafe run explains which operations contradict each other', async () => {
  const explainViolation = async (options: LabSettings['options']) => {
    const model = await openLabModel({ protocol: 'quorum-register', seed: 1, options });
    model.showUnsafeRun();
    return getRunProgress(model).run.violation()?.why;
  };
  expect(await explainViolation({ writesBack: false })).toMatch(/returned nothing.*earlier read.*returned x/);
  expect(await explainViolation({ r: 1 })).toMatch(/returned nothing.*write of x had finished/);
});

test.each([0, 1, 2, 3, 4, 5, 6])(
  'heartbeats with a timeout of %i s are assessed as unsafe exactly when a search finds a false suspicion',
  async (timeout) => {
    const example = (await protocolCatalog['heartbeats']!()).example(undefined, undefined, { timeout });
    const request = { protocol: 'heartbeats', options: { timeout }, limit: 200_000 };
    const answer = await searchProtocol(request, { report: () => {} });
    const { assessment, config } = await loadTestLabConfig({ protocol: 'heartbeats', seed: 1, options: { timeout } });
    expect(answer.kind).toBe(assessment?.kind === 'unsafe' ? 'found' : 'holds');
    if (assessment?.kind !== 'unsafe') return;
    // The unsafe run must stay within the message delays that the assessment mentions.
    let world = initialWorld(config);
    for (const move of assessment.buildCounterexample(config)) {
      world = applyMove(config, world, move);
      expect(example.within?.(world)).toBe(true);
    }
  },
);

test('the unsafe run keeps the configuration, opens at the start, and can be shared as a link', async () => {
  const model = await openLabModel({
    protocol: 'quorum-register',
    seed: 1,
    size: 5,
    options: { r: 2, w: 3 },
    rounds: 9,
  });
  model.showUnsafeRun();
  // A cursor of -1 is the position before the first move.
  expect(model.cursor.value).toBe(-1);
  expect(model.settings.value).toMatchObject({ size: 5, options: { r: 2, w: 3 } });
  model.seek(Infinity);
  expect(serialiseRunPosition(getRunProgress(await openOnOtherDevice(model)).run)).toBe(
    serialiseRunPosition(getRunProgress(model).run),
  );
});

test('R = 4 with three replicas is rejected with an explanation, but a link with that setting still runs', async () => {
  const settings = { protocol: 'quorum-register', seed: 1, options: { r: 4 } };
  expect(validateLabSettings(register, settings)).toMatch(/R = 4.*N = 3/);
  expect(validateLabSettings(register, { ...settings, size: 4 })).toBeNull();
  expect(getRunProgress(await openLabModel(settings)).run.step()).toBe(true);
});

test.each([
  [{ shortestTimeout: 0, longestTimeout: 0 }, 'Raft: An election timeout has to be at least 1 ms.'],
  [
    { shortestTimeout: 400 },
    'Raft: The shortest election timeout (400 ms) cannot be longer than the longest (300 ms).',
  ],
])('a link with the timeouts %o doesn’t start a cluster, and says why', async (options, error) => {
  expect((await openLabModel({ protocol: 'raft', seed: 1, options })).error.value).toBe(error);
});

/** Runs the lab until the given time, and returns Raft's `committed` observation. */
async function countCommittedBy(until: number, settings: LabSettings) {
  const run = createLabRun(await loadTestLabConfig(settings));
  run.advance(until, () => true);
  return raft.observations!['committed']!(run.world());
}

test.each([2, 3, 4, 5, 6, 7])('Raft with %i servers survives exactly as many crashes as the lab says', async (size) => {
  const settings = { protocol: 'raft', seed: 1, size, ...healthyNetwork };
  const toleratedCrashes = Number(/with (\d) of them down/.exec(assessLabSettings(raft, settings)!.text)?.[1] ?? 0);
  const buildCrashes = (count: number) =>
    rangeFromOne(count).map((node) => ({ at: 0, kind: 'crash', node: node - 1 }) as const);
  expect(await countCommittedBy(4_000, { ...settings, faults: buildCrashes(toleratedCrashes) })).toBeGreaterThan(0);
  expect(await countCommittedBy(4_000, { ...settings, faults: buildCrashes(toleratedCrashes + 1) })).toBe(0);
});

test('on a slow network Raft can’t elect a leader, the lab says why, and a longer timeout fixes it', async () => {
  const slowNetwork: LabSettings = { protocol: 'raft', seed: 1, size: 4, latency: [200, 300], ...healthyNetwork };
  expect(assessLabSettings(raft, slowNetwork)?.text).toMatch(/^A vote takes at least 400 ms to come back/);
  expect(await countCommittedBy(10_000, slowNetwork)).toBe(0);
  const longTimeouts = { ...slowNetwork, options: { shortestTimeout: 1_000, longestTimeout: 2_000 } };
  expect(assessLabSettings(raft, longTimeouts)?.kind).toBe('sound');
  expect(await countCommittedBy(10_000, longTimeouts)).toBeGreaterThan(0);
});

test.each([3, 4, 5, 6, 7])(
  'within its search bounds, Raft on %i servers commits an entry, and loses it if voters don’t check logs',
  (size) => {
    const correctExample = raft.example(undefined, size);
    const { protocol } = raft.example('noLogCheckOnVotes', size).config;
    const lastNode = size - 1;
    for (const example of [correctExample, { ...correctExample, config: { ...correctExample.config, protocol } }]) {
      let world = initialWorld(example.config);
      const applyMatchingMoves = (isMatch: (move: Move<AnyProtocol>) => boolean, maxMoves = Infinity): void => {
        for (let moveCount = 0; moveCount < maxMoves; moveCount++) {
          const move = listMovesWithinBounds(example, world).find(isMatch);
          if (move === undefined) return;
          world = applyMove(example.config, world, move);
        }
      };
      // Node 0 wins an election, and then commits an entry without delivering it to the last node.
      applyMatchingMoves((move) => move.kind === 'fire' && move.node === 0, 1);
      applyMatchingMoves(({ kind }) => kind === 'deliver');
      applyMatchingMoves((move) => move.kind === 'request' || (move.kind === 'deliver' && move.packet.to !== lastNode));
      expect(raft.observations!['committed']!(world)).toBe(1);
      // The only server that lacks the entry starts an election.
      applyMatchingMoves((move) => move.kind === 'fire' && move.node === lastNode, 1);
      applyMatchingMoves(({ kind }) => kind === 'deliver');
      expect(brokenInvariant(example.invariants, world) === null).toBe(example === correctExample);
    }
  },
);

test('fuzzing stays within the protocol’s assumptions, so it never breaks the correct protocol', async () => {
  const heartbeats = await protocolCatalog['heartbeats']!();
  for (const seed of rangeFromOne(200)) expect(fuzzForViolation(heartbeats.example(), seed)).toBeNull();
});
