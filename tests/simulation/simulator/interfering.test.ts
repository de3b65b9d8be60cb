import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { schedule, startTimedRun, type TimedMove, type TimedRun } from '#simulation/simulator/schedule.ts';
import { initialWorld } from '#simulation/simulator/apply.ts';
import { noFaults } from '#simulation/simulator/world.ts';
import { toyConfig, type ToyProtocol } from './toy-protocol.ts';

const config = toyConfig(2, {
  budget: { ...noFaults, crashes: 2, drops: 2, duplicates: 1, pauses: 3, cuts: 2, ticks: Infinity, fires: 9 },
});
const options: ScheduleOptions<ToyProtocol> = {
  link: { latency: [1, 9], loss: 0.1, duplication: 0.1 },
  thinkTime: [0, 5],
};
const clockRates = [1, 0.5, 1.1];

/** A manual move, made after `after` scheduled moves. */
interface ManualMove {
  readonly after: number;
  readonly move: Move<ToyProtocol>;
}

const serialiseMoves = (timedMoves: readonly TimedMove<ToyProtocol>[]) =>
  timedMoves.map(({ at, move, world }) => canonicalJson({ at, move, world }));

/** In each turn, lets `wait` units of time pass and then makes the possible move that `choice` selects. */
function runWithManualMoves(seed: number, turns: readonly (readonly [wait: number, choice: number])[]) {
  const run = startTimedRun(config, seed, options);
  const timedMoves: TimedMove<ToyProtocol>[] = [];
  const manualMoves: ManualMove[] = [];
  let time = 0;
  for (const [wait, choice] of turns) {
    time += wait;
    for (let timedMove = run.next(time); timedMove; timedMove = run.next(time)) timedMoves.push(timedMove);
    const possibleMoves = listPossibleMoves(config, timedMoves.at(-1)?.world ?? initialWorld(config));
    const move = possibleMoves[choice % possibleMoves.length];
    if (move === undefined) continue;
    manualMoves.push({ after: timedMoves.length - manualMoves.length, move });
    timedMoves.push(run.injectMove(move));
  }
  return { timedMoves, manualMoves };
}

/** Makes the same manual moves at the same points in the run, but without pausing in between. */
function replayManualMoves(
  seed: number,
  manualMoves: readonly ManualMove[],
  length: number,
): readonly TimedMove<ToyProtocol>[] {
  const run = startTimedRun(config, seed, options);
  const timedMoves: TimedMove<ToyProtocol>[] = [];
  for (let scheduledCount = 0; timedMoves.length < length;) {
    // So far, `timedMoves.length - scheduledCount` manual moves have been made, so that's the index of the next one.
    const manualMove = manualMoves[timedMoves.length - scheduledCount];
    const timedMove = manualMove?.after === scheduledCount ? run.injectMove(manualMove.move) : run.next(Infinity);
    if (timedMove === undefined) break;
    if (manualMove?.after !== scheduledCount) scheduledCount++;
    timedMoves.push(timedMove);
  }
  return timedMoves;
}

test('the same manual moves at the same points give the same run', async () => {
  const turn = fc.tuple(fc.integer({ min: 0, max: 20 }), fc.nat(30));
  await fc.assert(
    fc.property(fc.nat(1000), fc.array(turn, { minLength: 1, maxLength: 12 }), (seed, turns) => {
      const { timedMoves, manualMoves } = runWithManualMoves(seed, turns);
      expect(serialiseMoves(replayManualMoves(seed, manualMoves, timedMoves.length))).toEqual(
        serialiseMoves(timedMoves),
      );
    }),
    { numRuns: 100 },
  );
});

/** Advances the run to `time`, and returns the moves made on the way. */
function advanceTo(run: TimedRun<ToyProtocol>, time: number): readonly TimedMove<ToyProtocol>[] {
  const timedMove = run.next(time);
  return timedMove ? [timedMove, ...advanceTo(run, time)] : [];
}

test('a run without manual moves depends only on its seed, however often it is paused', () => {
  const uninterruptedRun: TimedMove<ToyProtocol>[] = [];
  for (const timedMove of schedule(config, 5, { ...options, clockRates })) {
    if (timedMove.at > 60) break;
    uninterruptedRun.push(timedMove);
  }
  const run = startTimedRun(config, 5, { ...options, clockRates });
  expect(serialiseMoves([10, 20, 20, 45, 60].flatMap((time) => advanceTo(run, time)))).toEqual(
    serialiseMoves(uninterruptedRun),
  );
  expect(uninterruptedRun.length).toBeGreaterThan(60);
});

test('a manual tick does not start a second clock', () => {
  const run = startTimedRun(config, 1, { ...options, clockRates: [1, 1, 1] });
  const tick = { kind: 'tick', node: 1 } as const;
  const listTickTimes = (timedMoves: readonly TimedMove<ToyProtocol>[]) =>
    timedMoves.flatMap(({ at, move }) => (move.kind === 'tick' && move.node === 1 ? [at] : []));
  expect(listTickTimes(advanceTo(run, 2))).toEqual([1, 2]);
  expect(run.injectMove(tick)).toMatchObject({ at: 2, move: tick });
  expect(listTickTimes(advanceTo(run, 6))).toEqual([3, 4, 5, 6]);
});

test('a manually delivered message does not arrive again, and gets a response', () => {
  const run = startTimedRun(config, 1, { link: { latency: [5, 5], loss: 0, duplication: 0 } });
  const lastMove = advanceTo(run, 0).at(-1);
  const packet = lastMove?.world.network[0];
  if (!packet) throw new Error('a client has asked');
  const delivery = run.injectMove({ kind: 'deliver', packet });
  expect(delivery.at).toBe(0);
  expect(delivery.world.network).not.toContain(packet);
  const laterMoves = advanceTo(run, 100);
  expect(laterMoves.filter(({ move }) => 'packet' in move && move.packet === packet)).toEqual([]);
  expect(laterMoves.at(-1)?.world.history.filter(({ kind }) => kind === 'returned')).toHaveLength(2);
  expect(run.hasEnded()).toBe(true);
});
