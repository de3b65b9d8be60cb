import { describe, expect, it } from 'vitest';
import {
  isDb0Stuck,
  listRunningDb0Uids,
  statefulSetEntry,
} from '#simulation/protocols/kubernetes-stateful-set/entry.ts';
import type { StatefulSet } from '#simulation/protocols/kubernetes-stateful-set/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = statefulSetEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(statefulSetEntry.brokenRules);
const isRunningTwice = (world: World<StatefulSet>) => listRunningDb0Uids(world).length > 1;

describe('a Kubernetes StatefulSet', () => {
  it(`never runs db-0 twice as long as nobody force-deletes it, in all ${proof.states} states of two lives of db-0`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can run db-0 twice if it is force-deleted', () => {
    const config = { ...example.config, requests: [['force-delete' as const]] };
    expect(search(systemOf(config, example.within), isRunningTwice, { limit: 50_000 }).kind).toBe('found');
  });

  it('waits forever for a node that is permanently cut off, and starts no replacement for its pod', () => {
    const faults = [{ at: 60, move: { kind: 'cut', between: [0, 1] } }] as const;
    const run = takeTimedMoves(example.config, 1, { ...example.timed, faults }, 300);
    const finalWorld = run.at(-1)?.world;
    // Only the original db-0, whose UID is 1, is running.
    expect(finalWorld && [isDb0Stuck(finalWorld), listRunningDb0Uids(finalWorld)]).toEqual([true, [1]]);
  });

  it('shows where db-0 should be running, and where it actually is', () => {
    const budget = { ...example.config.budget, cuts: 1, crashes: 1 };
    const config = { ...example.config, budget, requests: [['force-delete' as const]] };
    expectSummaries(config, [
      ['Node A’s heartbeat timer fires'],
      ['Deliver Heartbeat from Node A to Control plane'],
      ['Deliver run db-0 #1 from Control plane to Node A', 'Node A: runs db-0 #1; knows v1; boot 1 (on disk)'],
      ['Cut the link between Control plane and Node A'],
      [
        'Control plane’s timer for node A fires',
        'Control plane: db-0 #1 on Node A (on disk); deletion awaits Node A (on disk); silent Node A',
      ],
      ['Control plane asks: force-delete db-0', 'Control plane: db-0 #2 on Node B (on disk); silent Node A'],
      ['Crash Node A', 'Node A: boot 1 (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    const config = { ...example.config, requests: [] };
    const faults = [
      { at: 15, move: { kind: 'cut', between: [0, 1] } },
      { at: 65, move: { kind: 'heal', between: [0, 1] } },
    ] as const;
    const timed = { link: { latency: [1, 2], loss: 0, duplication: 0 }, faults } as const;
    // The timed run uses seed 1, and shows up to 50 moves.
    expectGolden(statefulSetEntry, [
      formatTitledTranscript(
        'Node A is cut off: its db-0 is marked for deletion, and waited for',
        config,
        takeTimedMoves(config, 1, timed, 50),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(statefulSetEntry, rule)),
    ]);
  });
});
