import { describe, expect, it } from 'vitest';
import { createDelayBound, heartbeatsEntry, findWrongSuspicions } from '#simulation/protocols/heartbeats/entry.ts';
import { heartbeats, type Heartbeats } from '#simulation/protocols/heartbeats/protocol.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { schedule } from '#simulation/simulator/schedule.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  runTimed,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = heartbeatsEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(heartbeatsEntry.brokenRules);

/** Builds two nodes, where A (node 0) only watches, and B sends heartbeats and can be paused `pauses` times. */
const buildWatcherConfig = (options: Parameters<typeof heartbeats>[0], pauses = 0): RunConfig<Heartbeats> => ({
  protocol: heartbeats({ silentNodes: [0], ...options }),
  size: 2,
  budget: { ...noFaults, ticks: Infinity, pauses },
  requests: [[], []],
  sheltered: [0],
  comparesHistory: false,
});
const hasWrongSuspicion = (world: World<Heartbeats>) => findWrongSuspicions(world).length > 0;
const searchForWrongSuspicion = (timeout: number, delay: number, pauses = 0) =>
  search(
    systemOf(buildWatcherConfig({ timeout }, pauses), createDelayBound({ delay, horizon: 10 })),
    hasWrongSuspicion,
    {
      limit: 200_000,
    },
  );

describe('heartbeats', () => {
  it(`never suspect a live node in all ${proof.states} states with delays of at most 2 ticks and a timeout of 5`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'can suspect a live node with a timeout of %i ticks if delays are not bounded',
    (timeout) => {
      expect(searchForWrongSuspicion(timeout, Infinity).kind).toBe('found');
    },
  );

  it('need a timeout of at least five ticks if delays can be two ticks', () => {
    expect([3, 4, 5, 6].map((timeout) => searchForWrongSuspicion(timeout, 2).kind)).toEqual([
      'found',
      'found',
      'impossible',
      'impossible',
    ]);
  });

  it('can suspect a node that is only paused, even if messages have no delay', () => {
    expect(searchForWrongSuspicion(5, 0, 1).kind).toBe('found');
  });

  it('show which nodes a watcher suspects, and its deadline for each of the others', () => {
    expectSummaries(buildWatcherConfig({ timeout: 2 }), [
      ['B’s clock ticks', 'A: suspects nobody; waits for [B until 2]'],
      ['A’s clock ticks', 'A: suspects nobody; waits for [B until 2]'],
      ['Deliver Heartbeat from B to A', 'A: suspects nobody; waits for [B until 3]'],
      ['A’s clock ticks'],
      ['A’s clock ticks'],
      ['A’s watch timer fires', 'A: suspects B'],
      ['B’s heartbeat timer fires', 'B: last sent at 1'],
    ]);
  });

  it('end a wrong suspicion when the pause is over', () => {
    const pause: Move<Heartbeats> = { kind: 'pause', node: 1 };
    const faults = [
      { at: 20.5, move: pause },
      { at: 40.5, move: { ...pause, kind: 'resume' } as const },
    ];
    const run = { config: example.config, timed: { ...example.timed, faults }, invariants: [] };
    for (let seed = 0; seed < 20; seed++) {
      // B is still paused at time 40, and has resumed by time 50.
      expect(runTimed(run, seed, 40)).toSatisfy(hasWrongSuspicion);
      expect(runTimed(run, seed, 50)).not.toSatisfy(hasWrongSuspicion);
    }
  });

  it('stop suspecting a slow node after a few mistakes if the timeout adapts', () => {
    const slowNetwork = { link: { latency: [1, 9], loss: 0, duplication: 0 }, clockRates: [1, 1] } as const;
    /** Whether a live node is suspected at any point between times 500 and 1,000. */
    const makesLateMistakes = (adaptsTimeout: boolean) => {
      let hasLateMistake = false;
      for (const { at, world } of schedule(buildWatcherConfig({ timeout: 3, adaptsTimeout }), 1, slowNetwork)) {
        if (at > 1_000) return hasLateMistake;
        if (at > 500) hasLateMistake ||= hasWrongSuspicion(world);
      }
      return hasLateMistake;
    };
    expect([makesLateMistakes(true), makesLateMistakes(false)]).toEqual([false, true]);
  });

  it('match the recorded transcript', () => {
    const earlyCrash = { ...example.timed, faults: [{ at: 2.5, move: { kind: 'crash', node: 1 } as const }] };
    // The timed run uses seed 1, and shows up to 34 moves.
    expectGolden(heartbeatsEntry, [
      formatTitledTranscript(
        'B crashes, and its silence is noticed',
        example.config,
        takeTimedMoves(example.config, 1, earlyCrash, 34),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(heartbeatsEntry, rule)),
    ]);
  });
});
