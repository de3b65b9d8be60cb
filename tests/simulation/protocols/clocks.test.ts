import { describe, expect, it } from 'vitest';
import {
  clockCondition,
  clocksEntry,
  isEffectBeforeCause,
  compareEventPairs,
} from '#simulation/protocols/clocks/entry.ts';
import { clocks, type Clocks } from '#simulation/protocols/clocks/protocol.ts';
import {
  compareTimestamps,
  mergeTimestamps,
  nextTimestamp,
  type ClockKind,
} from '#simulation/protocols/clocks/timestamps.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

/** Whether the timestamps impose an order on two events that are really concurrent. */
const hasOrderedConcurrentEvents = (kind: ClockKind, world: World<Clocks>): boolean =>
  [...compareEventPairs(kind, world)].some(
    ({ truth, claim }) => truth === 'concurrent' && (claim === 'before' || claim === 'after'),
  );

const example = clocksEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(clocksEntry.brokenRules);

const buildConfig = (kind: ClockKind): RunConfig<Clocks> => ({
  protocol: clocks({ kind }),
  size: 3,
  budget: { ...noFaults, ticks: 2 },
  requests: [[{ name: 'question', to: 1 }], [{ name: 'answer', to: 2 }], [{ name: 'look', to: null }]],
  comparesHistory: false,
});
const searchFor = (kind: ClockKind, goal: (kind: ClockKind, world: World<Clocks>) => boolean) =>
  search(systemOf(buildConfig(kind)), (world) => goal(kind, world), { limit: 200_000 }).kind;

describe('clocks', () => {
  it(`never stamp an effect before its cause if they follow Lamport’s rules, in all ${proof.states} states of three processes`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can only put an effect before its cause if they are physical', () => {
    expect(
      (['physical', 'lamport', 'vector', 'hybrid'] as const).map((kind) => searchFor(kind, isEffectBeforeCause)),
    ).toEqual(['found', 'impossible', 'impossible', 'impossible']);
  });

  it('meet Lamport’s Clock Condition if they are logical or hybrid', () => {
    const searchForClockViolation = (kind: ClockKind) =>
      searchFor(kind, (_, world) => clockCondition(kind).violation(world) !== null);
    expect([
      searchForClockViolation('lamport'),
      searchForClockViolation('vector'),
      searchForClockViolation('hybrid'),
    ]).toEqual(['impossible', 'impossible', 'impossible']);
  });

  it('impose an order on concurrent events, unless they are vector clocks', () => {
    expect(
      (['lamport', 'hybrid', 'vector'] as const).map((kind) => searchFor(kind, hasOrderedConcurrentEvents)),
    ).toEqual(['found', 'found', 'impossible']);
  });

  it('show the timestamps of all of a process’s events, which survive a crash', () => {
    expectSummaries(example.config, [
      ['A asks: send question to B', 'A: last timestamp 1 (on disk); events [question:1] (on disk)'],
      ['Deliver question @ 1 from A to B', 'B: last timestamp 2 (on disk); events [got question:2] (on disk)'],
      ['Crash B', 'B: last timestamp 2 (on disk); events [got question:2] (on disk)'],
    ]);
    expectSummaries(clocksEntry.example('clockIsNotSaved').config, [
      ['A asks: send question to B', 'A: last timestamp 1; events [question:1] (on disk)'],
      ['Crash A', 'A: last timestamp 0 (on disk); events [question:1] (on disk)'],
    ]);
  });

  it('match the recorded transcript', () => {
    // The timed run uses seed 1, and shows up to 20 moves.
    expectGolden(clocksEntry, [
      formatTitledTranscript(
        'Lamport clocks: each receipt moves past the stamp of its message',
        example.config,
        takeTimedMoves(example.config, 1, example.timed, 20),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(clocksEntry, rule)),
    ]);
  });
});

describe('a hybrid timestamp', () => {
  it('takes the physical time if that is later, and otherwise increments its counter', () => {
    // A hybrid timestamp is `[time, counter]`. The last two arguments are the node and its physical time.
    expect(nextTimestamp('hybrid', [5, 2], 0, 7)).toEqual([7, 0]);
    expect(nextTimestamp('hybrid', [5, 2], 0, 5)).toEqual([5, 3]);
    expect(nextTimestamp('hybrid', mergeTimestamps('hybrid', [5, 2], [9, 4]), 0, 7)).toEqual([9, 5]);
    expect(compareTimestamps('hybrid', [9, 1], [9, 0])).toBe('after');
  });
});
