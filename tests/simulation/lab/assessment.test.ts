import { expect, test } from 'vitest';
import { assessLabSettings, validateLabSettings } from '#simulation/lab/assessment.ts';
import { createLabRun } from '#simulation/lab/lab-run.ts';
import { healthyNetwork, type LabSettings } from '#simulation/lab/lab-settings.ts';
import { fuzzForViolation, listMovesWithinBounds } from '#simulation/lab/fuzz-run.ts';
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
} from '../../view/screens/lab/open-lab.ts';

const register = await protocolCatalog['quorum-register']!();
const raft = await protocolCatalog['raft']!();
const upTo = (most: number) => Array.from({ length: most }, (_, index) => index + 1);

const quorums = upTo(7).flatMap((size) =>
  upTo(size).flatMap((r) =>
    upTo(size).flatMap((w) =>
      [
        {},
        { writesBack: false },
        { standIns: 1 },
        { standIns: 2, asksVersion: true },
        { writesBack: false, asksVersion: true },
      ].map((more): LabSettings => ({ protocol: 'quorum-register', seed: 1, size, options: { r, w, ...more } })),
    ),
  ),
);
const judged = (kind: string) => quorums.filter((settings) => assessLabSettings(register, settings)?.kind === kind);

test('every choice of N, R and W that is called unsafe has a run that breaks it', async () => {
  expect(judged('unsafe').length + judged('sound').length).toBe(quorums.length);
  for (const settings of judged('unsafe')) {
    const model = await openLabModel(settings);
    model.showUnsafeRun();
    expect(getRunProgress(model).run.violation()?.invariant, JSON.stringify(settings)).toBe('Linearizability');
  }
});

test('unlucky runs break no choice of N, R and W that is called sound', () => {
  for (const { size, options } of judged('sound').filter((each) => each.size! <= 4)) {
    for (const seed of upTo(15)) expect(fuzzForViolation(register.example(undefined, size, options), seed)).toBeNull();
  }
});

test('the run that breaks a register says which answer contradicts which', async () => {
  const why = async (options: LabSettings['options']) => {
    const model = await openLabModel({ protocol: 'quorum-register', seed: 1, options });
    model.showUnsafeRun();
    return getRunProgress(model).run.violation()?.why;
  };
  expect(await why({ writesBack: false })).toBe(
    'a read returned nothing, although an earlier read had already returned x',
  );
  expect(await why({ r: 1 })).toBe(
    'a read returned nothing, although the write of x had finished before the read began',
  );
});

test.each([0, 1, 2, 3, 4, 5, 6])(
  'heartbeats with a timeout of %i s are called unsafe just if a search finds a wrong suspicion',
  async (timeout) => {
    const example = (await protocolCatalog['heartbeats']!()).example(undefined, undefined, { timeout });
    const search = searchProtocol({ protocol: 'heartbeats', options: { timeout }, limit: 200_000 });
    let next = await search.next();
    while (!next.done) next = await search.next();
    const { assessment, config } = await loadTestLabConfig({ protocol: 'heartbeats', seed: 1, options: { timeout } });
    expect(next.value.kind).toBe(assessment?.kind === 'unsafe' ? 'found' : 'holds');
    if (assessment?.kind !== 'unsafe') return;
    // The run keeps to the delays that the sentence names.
    let world = initialWorld(config);
    for (const move of assessment.breakingRun(config)) {
      world = applyMove(config, world, move);
      expect(example.within?.(world)).toBe(true);
    }
  },
);

test('the run that breaks a set-up keeps that set-up, starts at its beginning, and can be sent as a link', async () => {
  const model = await openLabModel({
    protocol: 'quorum-register',
    seed: 1,
    size: 5,
    options: { r: 2, w: 3 },
    rounds: 9,
  });
  model.showUnsafeRun();
  expect(model.cursor.value).toBe(-1);
  expect(model.settings.value).toMatchObject({ size: 5, options: { r: 2, w: 3 } });
  model.seek(Infinity);
  expect(serialiseRunPosition(getRunProgress(await openOnOtherDevice(model)).run)).toBe(
    serialiseRunPosition(getRunProgress(model).run),
  );
});

test('R = 4 of three replicas is refused with the reason, but a link that has it still runs', async () => {
  const settings = { protocol: 'quorum-register', seed: 1, options: { r: 4 } };
  expect(validateLabSettings(register, settings)).toBe(
    'R = 4 is more than N = 3, so no read could ever get enough answers.',
  );
  expect(validateLabSettings(register, { ...settings, size: 4 })).toBeNull();
  expect(getRunProgress(await openLabModel(settings)).run.step()).toBe(true);
});

test.each([
  [{ shortestTimeout: 0, longestTimeout: 0 }, 'Raft: An election timeout has to be at least 1 ms.'],
  [
    { shortestTimeout: 400 },
    'Raft: The shortest election timeout (400 ms) cannot be longer than the longest (300 ms).',
  ],
])('a link with the timeouts %o makes no cluster, and says why', async (options, error) => {
  expect((await openLabModel({ protocol: 'raft', seed: 1, options })).error.value).toBe(error);
});

async function committedBy(until: number, settings: LabSettings) {
  const run = createLabRun(await loadTestLabConfig(settings));
  run.advance(until, () => true);
  return raft.observations!['committed']!(run.world());
}

test.each([2, 3, 4, 5, 6, 7])('Raft with %i servers survives just as many crashes as the lab says', async (size) => {
  const settings = { protocol: 'raft', seed: 1, size, ...healthyNetwork };
  const spare = Number(/with (\d) of them down/.exec(assessLabSettings(raft, settings)!.text)?.[1] ?? 0);
  const crashes = (count: number) => upTo(count).map((node) => ({ at: 0, kind: 'crash', node: node - 1 }) as const);
  expect(await committedBy(4_000, { ...settings, faults: crashes(spare) })).toBeGreaterThan(0);
  expect(await committedBy(4_000, { ...settings, faults: crashes(spare + 1) })).toBe(0);
});

test('on a slow network Raft elects nobody, the lab says why, and a longer timeout mends it', async () => {
  const slow: LabSettings = { protocol: 'raft', seed: 1, size: 4, latency: [200, 300], ...healthyNetwork };
  expect(assessLabSettings(raft, slow)?.text).toMatch(/^A vote takes at least 400 ms to come back/);
  expect(await committedBy(10_000, slow)).toBe(0);
  const patient = { ...slow, options: { shortestTimeout: 1_000, longestTimeout: 2_000 } };
  expect(assessLabSettings(raft, patient)?.kind).toBe('sound');
  expect(await committedBy(10_000, patient)).toBeGreaterThan(0);
});

test.each([3, 4, 5, 6, 7])(
  'within the bounds of its search, Raft on %i servers commits, and loses that without a rule',
  (size) => {
    const sound = raft.example(undefined, size);
    const { protocol } = raft.example('noLogCheckOnVotes', size).config;
    const last = size - 1;
    for (const example of [sound, { ...sound, config: { ...sound.config, protocol } }]) {
      let world = initialWorld(example.config);
      const makeAll = (isWanted: (move: Move<AnyProtocol>) => boolean, most = Infinity): void => {
        for (let made = 0; made < most; made++) {
          const move = listMovesWithinBounds(example, world).find(isWanted);
          if (move === undefined) return;
          world = applyMove(example.config, world, move);
        }
      };
      makeAll((move) => move.kind === 'fire' && move.node === 0, 1);
      makeAll(({ kind }) => kind === 'deliver');
      makeAll((move) => move.kind === 'request' || (move.kind === 'deliver' && move.packet.to !== last));
      expect(raft.observations!['committed']!(world)).toBe(1);
      // The only server that lacks the entry starts an election.
      makeAll((move) => move.kind === 'fire' && move.node === last, 1);
      makeAll(({ kind }) => kind === 'deliver');
      expect(brokenInvariant(example.invariants, world) === null).toBe(example === sound);
    }
  },
);

test('an unlucky run stays within what the protocol assumes, so it never breaks the correct protocol', async () => {
  const heartbeats = await protocolCatalog['heartbeats']!();
  for (const seed of upTo(200)) expect(fuzzForViolation(heartbeats.example(), seed)).toBeNull();
});
