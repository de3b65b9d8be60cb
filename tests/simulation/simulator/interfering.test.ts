import fc from 'fast-check';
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

/** A move that somebody makes, after so many moves of the schedule. */
interface Made {
  readonly after: number;
  readonly move: Move<ToyProtocol>;
}

const written = (happenings: readonly TimedMove<ToyProtocol>[]) =>
  happenings.map(({ at, move, world }) => canonicalJson({ at, move, world }));

/** Lets some time pass again and again, and each time makes one of the moves that are possible then. */
function interfere(seed: number, turns: readonly (readonly [wait: number, choice: number])[]) {
  const run = startTimedRun(config, seed, options);
  const happenings: TimedMove<ToyProtocol>[] = [];
  const made: Made[] = [];
  let time = 0;
  for (const [wait, choice] of turns) {
    time += wait;
    for (let next = run.next(time); next; next = run.next(time)) happenings.push(next);
    const possible = listPossibleMoves(config, happenings.at(-1)?.world ?? initialWorld(config));
    const move = possible[choice % possible.length];
    if (move === undefined) continue;
    made.push({ after: happenings.length - made.length, move });
    happenings.push(run.make(move));
  }
  return { happenings, made };
}

/** Makes the same moves at the same places, but does not stop in between. */
function repeat(seed: number, made: readonly Made[], length: number): readonly TimedMove<ToyProtocol>[] {
  const run = startTimedRun(config, seed, options);
  const happenings: TimedMove<ToyProtocol>[] = [];
  for (let planned = 0; happenings.length < length;) {
    const mine = made[happenings.length - planned];
    const next = mine?.after === planned ? run.make(mine.move) : run.next(Infinity);
    if (next === undefined) break;
    if (mine?.after !== planned) planned++;
    happenings.push(next);
  }
  return happenings;
}

test('the same moves at the same places of a run give the same run', () => {
  const turn = fc.tuple(fc.integer({ min: 0, max: 20 }), fc.nat(30));
  fc.assert(
    fc.property(fc.nat(1000), fc.array(turn, { minLength: 1, maxLength: 12 }), (seed, turns) => {
      const { happenings, made } = interfere(seed, turns);
      expect(written(repeat(seed, made, happenings.length))).toEqual(written(happenings));
    }),
    { numRuns: 100 },
  );
});

/** All happenings up to a time. */
function until(run: TimedRun<ToyProtocol>, time: number): readonly TimedMove<ToyProtocol>[] {
  const next = run.next(time);
  return next ? [next, ...until(run, time)] : [];
}

test('a run that nobody interferes with is the run of its seed, however often it stops on the way', () => {
  const whole: TimedMove<ToyProtocol>[] = [];
  for (const happening of schedule(config, 5, { ...options, clockRates })) {
    if (happening.at > 60) break;
    whole.push(happening);
  }
  const run = startTimedRun(config, 5, { ...options, clockRates });
  expect(written([10, 20, 20, 45, 60].flatMap((time) => until(run, time)))).toEqual(written(whole));
  expect(whole.length).toBeGreaterThan(60);
});

test('a tick that somebody makes does not start a second clock', () => {
  const run = startTimedRun(config, 1, { ...options, clockRates: [1, 1, 1] });
  const tick = { kind: 'tick', node: 1 } as const;
  const ticksOf = (happenings: readonly TimedMove<ToyProtocol>[]) =>
    happenings.flatMap(({ at, move }) => (move.kind === 'tick' && move.node === 1 ? [at] : []));
  expect(ticksOf(until(run, 2))).toEqual([1, 2]);
  expect(run.make(tick)).toMatchObject({ at: 2, move: tick });
  expect(ticksOf(until(run, 6))).toEqual([3, 4, 5, 6]);
});

test('a message that somebody delivers does not arrive again, and is answered', () => {
  const run = startTimedRun(config, 1, { link: { latency: [5, 5], loss: 0, duplication: 0 } });
  const asked = until(run, 0).at(-1);
  const packet = asked?.world.network[0];
  if (!packet) throw new Error('a client has asked');
  const delivered = run.make({ kind: 'deliver', packet });
  expect(delivered.at).toBe(0);
  expect(delivered.world.network).not.toContain(packet);
  const after = until(run, 100);
  expect(after.filter(({ move }) => 'packet' in move && move.packet === packet)).toEqual([]);
  expect(after.at(-1)?.world.history.filter(({ kind }) => kind === 'returned')).toHaveLength(2);
  expect(run.hasEnded()).toBe(true);
});
