import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { createWorldKeyFunction } from '#simulation/simulator/world-keys.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import {
  truncateReplay,
  findMoveIndexes,
  extendReplay,
  replayAll,
  startReplay,
  lastState,
} from '#simulation/simulator/replay.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { schedule, type TimedMove } from '#simulation/simulator/schedule.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type FaultBudget, type World } from '#simulation/simulator/world.ts';
import { type ToyProtocol, toyConfig } from './toy-protocol.ts';

const faultBudget = { ...noFaults, crashes: 1, drops: 1, duplicates: 1, pauses: 1, cuts: 1, ticks: 1, fires: 3 };
const config = toyConfig(2, { budget: faultBudget, comparesHistory: true });
const system = systemOf(config);
const arbitraryPicks = fc.array(fc.nat(30), { maxLength: 30 });

/** Plays a run in which each number selects one of the moves that are possible at that point. */
function playPicks(picks: readonly number[]) {
  let replay = startReplay(system);
  for (const pick of picks) {
    const moveCount = system.moves(lastState(replay)).length;
    replay = (moveCount > 0 && extendReplay(system, replay, pick % moveCount)) || replay;
  }
  return replay;
}

const serialiseWorld = (world: World<ToyProtocol>): string => canonicalJson(system.toJson?.(world));

describe('properties of the simulator', () => {
  it('a list of indexes is played up to the first move that is not possible', () => {
    expect(replayAll(system, [0, 999])).toMatchObject({ ok: false, at: 1, replay: { indexes: [0] } });
  });

  it('a move does not mutate the world that it is applied to', async () => {
    await fc.assert(
      fc.property(arbitraryPicks, (picks) => {
        const world = lastState(playPicks(picks));
        const before = serialiseWorld(world);
        for (const move of listPossibleMoves(config, world)) applyMove(config, world, move);
        expect(serialiseWorld(world)).toBe(before);
      }),
    );
  });

  it('two worlds have the same key if and only if they are equal', async () => {
    const contentByKey = new Map<string, string>();
    const keyByContent = new Map<string, string>();
    await fc.assert(
      fc.property(arbitraryPicks, (picks) => {
        for (const world of playPicks(picks).states) {
          const key = system.key(world);
          const content = serialiseWorld(world);
          expect(contentByKey.get(key) ?? content).toBe(content);
          expect(keyByContent.get(content) ?? key).toBe(key);
          contentByKey.set(key, content);
          keyByContent.set(content, key);
        }
      }),
    );
    // Make sure that the runs visited enough different worlds for the test to mean something.
    expect(contentByKey.size).toBeGreaterThan(100);
  });

  it('if histories are not compared, worlds that differ only in their history have the same key', () => {
    const keyWithoutHistory = createWorldKeyFunction({ ...config, comparesHistory: false });
    const world = initialWorld(config);
    const { history } = listPossibleMoves(config, world)
      .map((_, index) => lastState(playPicks([index])))
      .find((nextWorld) => nextWorld.history.length > 0)!;
    expect(keyWithoutHistory({ ...world, history })).toBe(keyWithoutHistory(world));
    expect(system.key({ ...world, history })).not.toBe(system.key(world));
  });

  it('without faults and requests, nothing can happen', () => {
    expect(listPossibleMoves(toyConfig(0), initialWorld(toyConfig(0)))).toEqual([]);
  });
});

describe('the timed driver', () => {
  const scheduleOptions = { link: { latency: [1, 9], loss: 0.2, duplication: 0.1 }, thinkTime: [0, 20] } as const;
  const fourClientConfig = toyConfig(4, { comparesHistory: true, budget: faultBudget });
  const faultPlan = [
    { at: 5, move: { kind: 'crash', node: 0 } },
    { at: 12, move: { kind: 'restart', node: 0 } },
    { at: 13, move: { kind: 'cut', between: [0, 1] } },
    { at: 60, move: { kind: 'heal', between: [0, 1] } },
  ] as const;
  const recordTrace = (seed: number) =>
    [...schedule(fourClientConfig, seed, { ...scheduleOptions, faults: faultPlan })].map(({ at, move }) =>
      JSON.stringify([at, move]),
    );

  it('makes the same run from the same seed, and a different run from another seed', async () => {
    await fc.assert(
      fc.property(fc.nat(), (seed) => recordTrace(seed).join() === recordTrace(seed).join()),
      { numRuns: 30 },
    );
    expect(new Set(Array.from({ length: 20 }, (_, seed) => recordTrace(seed).join())).size).toBe(20);
  });

  const unlimitedBudget = Object.fromEntries(
    Object.keys(noFaults).map((kind) => [kind, Infinity]),
  ) as unknown as FaultBudget;
  const unlimitedConfig = toyConfig(3, { budget: unlimitedBudget, comparesHistory: true });
  const arbitraryNode = fc.nat(3);
  const arbitraryFault = fc.oneof(
    fc.record({ kind: fc.constantFrom('crash', 'restart', 'pause', 'resume'), node: arbitraryNode }),
    fc.record({ kind: fc.constantFrom('cut', 'heal'), between: fc.constantFrom([0, 1] as const, [0, 2] as const) }),
  );
  const arbitraryFaults = fc.array(fc.record({ at: fc.nat(60), move: arbitraryFault }), { maxLength: 12 });
  /**
   * Returns the first 150 moves of a run with faults. It needs a limit, because a run with ticking clocks never ends.
   */
  const takeRun = (
    seed: number,
    scheduledFaults: readonly { at: number; move: Move<ToyProtocol> }[],
    isTicking = false,
  ) => {
    const timedMoves: TimedMove<ToyProtocol>[] = [];
    const options = { ...scheduleOptions, faults: scheduledFaults, ...(isTicking && { clockRates: [1, 0.5, 2, 1] }) };
    for (const timedMove of schedule(unlimitedConfig, seed, options)) if (timedMoves.push(timedMove) >= 150) break;
    return timedMoves;
  };

  it('only makes moves that a learner could make, in chronological order', async () => {
    await fc.assert(
      fc.property(fc.nat(), arbitraryFaults, fc.boolean(), (seed, scheduledFaults, isTicking) => {
        let world = initialWorld(unlimitedConfig);
        let previousTime = 0;
        for (const { at, move, world: nextWorld } of takeRun(seed, scheduledFaults, isTicking)) {
          expect(
            listPossibleMoves(unlimitedConfig, world).map((possibleMove) => JSON.stringify(possibleMove)),
          ).toContain(JSON.stringify(move));
          expect(at).toBeGreaterThanOrEqual(previousTime);
          previousTime = at;
          world = nextWorld;
        }
      }),
      { numRuns: 60 },
    );
  });

  it('answers every client if nothing fails permanently', async () => {
    await fc.assert(
      fc.property(fc.nat(), (seed) => {
        expect(takeRun(seed, []).at(-1)?.world.waiting).toEqual([null, null, null, null]);
      }),
      { numRuns: 50 },
    );
  });

  it('produces a run that a learner can replay, rewind and link to, with the same worlds and keys', async () => {
    const unlimitedSystem = systemOf(unlimitedConfig);
    await fc.assert(
      fc.property(
        fc.nat(),
        arbitraryFaults,
        fc.boolean(),
        fc.nat(150),
        (seed, scheduledFaults, isTicking, rewindLength) => {
          const run = takeRun(seed, scheduledFaults, isTicking);
          const worlds = [initialWorld(unlimitedConfig), ...run.map(({ world }) => world)];
          const indexes =
            findMoveIndexes(
              unlimitedSystem,
              run.map(({ move }) => move),
            ) ?? [];
          expect(indexes).toHaveLength(run.length);
          const { replay } = replayAll(unlimitedSystem, indexes);
          const rewoundReplay = truncateReplay(replay, Math.min(rewindLength, run.length));
          const redoneReplay = indexes
            .slice(rewoundReplay.moves.length)
            .reduce(
              (partialReplay, index) => extendReplay(unlimitedSystem, partialReplay, index) ?? partialReplay,
              rewoundReplay,
            );
          for (const candidateReplay of [replay, redoneReplay]) {
            expect(candidateReplay.indexes).toEqual(indexes);
            expect(candidateReplay.states.map(unlimitedSystem.key)).toEqual(worlds.map(unlimitedSystem.key));
            expect(candidateReplay.states.map(serialiseWorld)).toEqual(worlds.map(serialiseWorld));
          }
        },
      ),
      { numRuns: 40 },
    );
  });

  it('drops the messages that were waiting for a paused node when that node crashes', () => {
    const oneClientConfig = toyConfig(1, { requests: [[], [5]] });
    const scheduledFaults = [
      { at: 1, move: { kind: 'pause', node: 0 } },
      { at: 15, move: { kind: 'crash', node: 0 } },
      { at: 16, move: { kind: 'restart', node: 0 } },
    ] as const;
    const link = { latency: [3, 3], loss: 0, duplication: 0 } as const;
    const run = [...schedule(oneClientConfig, 1, { link, thinkTime: [2, 2], faults: scheduledFaults })];
    expect(run.slice(0, 5).map(({ move }) => move.kind)).toEqual(['pause', 'request', 'crash', 'drop', 'restart']);
    expect(run[3]?.at).toBe(15);
    expect(run.at(-1)?.world.nodes[0]?.durable.total).toBe(5);
  });
});
