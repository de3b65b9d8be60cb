import fc from 'fast-check';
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

const faults = { ...noFaults, crashes: 1, drops: 1, duplicates: 1, pauses: 1, cuts: 1, ticks: 1, fires: 3 };
const config = toyConfig(2, { budget: faults, comparesHistory: true });
const system = systemOf(config);
const choices = fc.array(fc.nat(30), { maxLength: 30 });

/** A random run. Each number chooses one of the moves that are possible at its turn. */
function walk(wanted: readonly number[]) {
  let replay = startReplay(system);
  for (const choice of wanted) {
    const count = system.moves(lastState(replay)).length;
    replay = (count > 0 && extendReplay(system, replay, choice % count)) || replay;
  }
  return replay;
}

const contentOf = (world: World<ToyProtocol>): string => canonicalJson(system.toJson?.(world));

describe('laws of the simulator', () => {
  it('a list of indexes is played up to the first move that is not possible', () => {
    expect(replayAll(system, [0, 999])).toMatchObject({ ok: false, at: 1, replay: { indexes: [0] } });
  });

  it('a move does not change the world in which it is made', () => {
    fc.assert(
      fc.property(choices, (wanted) => {
        const world = lastState(walk(wanted));
        const before = contentOf(world);
        for (const move of listPossibleMoves(config, world)) applyMove(config, world, move);
        expect(contentOf(world)).toBe(before);
      }),
    );
  });

  it('two worlds have the same key only if they are equal', () => {
    const byKey = new Map<string, string>();
    const byContent = new Map<string, string>();
    fc.assert(
      fc.property(choices, (wanted) => {
        for (const world of walk(wanted).states) {
          const key = system.key(world);
          const content = contentOf(world);
          expect(byKey.get(key) ?? content).toBe(content);
          expect(byContent.get(content) ?? key).toBe(key);
          byKey.set(key, content);
          byContent.set(content, key);
        }
      }),
    );
    expect(byKey.size).toBeGreaterThan(100);
  });

  it('if histories are not kept, worlds that differ only in their history have the same key', () => {
    const without = createWorldKeyFunction({ ...config, comparesHistory: false });
    const world = initialWorld(config);
    const asked = lastState(walk([0]));
    expect(without({ ...world, history: asked.history })).toBe(without(world));
    expect(createWorldKeyFunction(config)({ ...world, history: lastState(walk([2])).history })).toBeTypeOf('string');
  });

  it('without faults and requests, nothing can happen', () => {
    expect(listPossibleMoves(toyConfig(0), initialWorld(toyConfig(0)))).toEqual([]);
  });
});

describe('the timed driver', () => {
  const timed = { link: { latency: [1, 9], loss: 0.2, duplication: 0.1 }, thinkTime: [0, 20] } as const;
  const many = toyConfig(4, { comparesHistory: true, budget: faults });
  const faultPlan = [
    { at: 5, move: { kind: 'crash', node: 0 } },
    { at: 12, move: { kind: 'restart', node: 0 } },
    { at: 13, move: { kind: 'cut', between: [0, 1] } },
    { at: 60, move: { kind: 'heal', between: [0, 1] } },
  ] as const;
  const traceOf = (seed: number) =>
    [...schedule(many, seed, { ...timed, faults: faultPlan })].map(({ at, move }) => JSON.stringify([at, move]));

  it('makes the same run from the same seed, and a different run from another seed', () => {
    fc.assert(
      fc.property(fc.nat(), (seed) => traceOf(seed).join() === traceOf(seed).join()),
      { numRuns: 30 },
    );
    expect(new Set(Array.from({ length: 20 }, (_, seed) => traceOf(seed).join())).size).toBe(20);
  });

  const anything = Object.fromEntries(Object.keys(noFaults).map((kind) => [kind, Infinity])) as unknown as FaultBudget;
  const free = toyConfig(3, { budget: anything, comparesHistory: true });
  const node = fc.nat(3);
  const fault = fc.oneof(
    fc.record({ kind: fc.constantFrom('crash', 'restart', 'pause', 'resume'), node }),
    fc.record({ kind: fc.constantFrom('cut', 'heal'), between: fc.constantFrom([0, 1] as const, [0, 2] as const) }),
  );
  const anyFaults = fc.array(fc.record({ at: fc.nat(60), move: fault }), { maxLength: 12 });
  /** The first 150 moves of a run with faults. The run must be cut off, because with ticking clocks it never ends. */
  const runOf = (seed: number, faultsMade: readonly { at: number; move: Move<ToyProtocol> }[], isTicking = false) => {
    const happenings: TimedMove<ToyProtocol>[] = [];
    const options = { ...timed, faults: faultsMade, ...(isTicking && { clockRates: [1, 0.5, 2, 1] }) };
    for (const happening of schedule(free, seed, options)) if (happenings.push(happening) >= 150) break;
    return happenings;
  };

  it('makes only moves that a learner could make, in order of time', () => {
    fc.assert(
      fc.property(fc.nat(), anyFaults, fc.boolean(), (seed, made, isTicking) => {
        let world = initialWorld(free);
        let latest = 0;
        for (const { at, move, world: next } of runOf(seed, made, isTicking)) {
          expect(listPossibleMoves(free, world).map((possible) => JSON.stringify(possible))).toContain(
            JSON.stringify(move),
          );
          expect(at).toBeGreaterThanOrEqual(latest);
          latest = at;
          world = next;
        }
      }),
      { numRuns: 60 },
    );
  });

  it('answers every client if nothing fails permanently', () => {
    fc.assert(
      fc.property(fc.nat(), (seed) => {
        expect(runOf(seed, []).at(-1)?.world.waiting).toEqual([null, null, null, null]);
      }),
      { numRuns: 50 },
    );
  });

  it('makes a run that a learner can replay, step back in and link to, with the same worlds and keys', () => {
    const freely = systemOf(free);
    fc.assert(
      fc.property(fc.nat(), anyFaults, fc.boolean(), fc.nat(150), (seed, made, isTicking, to) => {
        const run = runOf(seed, made, isTicking);
        const worlds = [initialWorld(free), ...run.map(({ world }) => world)];
        const indexes =
          findMoveIndexes(
            freely,
            run.map(({ move }) => move),
          ) ?? [];
        expect(indexes).toHaveLength(run.length);
        const { replay } = replayAll(freely, indexes);
        const back = truncateReplay(replay, Math.min(to, run.length));
        const forth = indexes
          .slice(back.moves.length)
          .reduce((again, index) => extendReplay(freely, again, index) ?? again, back);
        for (const again of [replay, forth]) {
          expect(again.indexes).toEqual(indexes);
          expect(again.states.map(freely.key)).toEqual(worlds.map(freely.key));
          expect(again.states.map(contentOf)).toEqual(worlds.map(contentOf));
        }
      }),
      { numRuns: 40 },
    );
  });

  it('drops the messages that were waiting for a paused node when that node crashes', () => {
    const one = toyConfig(1, { requests: [[], [5]] });
    const made = [
      { at: 1, move: { kind: 'pause', node: 0 } },
      { at: 15, move: { kind: 'crash', node: 0 } },
      { at: 16, move: { kind: 'restart', node: 0 } },
    ] as const;
    const link = { latency: [3, 3], loss: 0, duplication: 0 } as const;
    const run = [...schedule(one, 1, { link, thinkTime: [2, 2], faults: made })];
    expect(run.slice(0, 5).map(({ move }) => move.kind)).toEqual(['pause', 'request', 'crash', 'drop', 'restart']);
    expect(run[3]?.at).toBe(15);
    expect(run.at(-1)?.world.nodes[0]?.durable.total).toBe(5);
  });
});
