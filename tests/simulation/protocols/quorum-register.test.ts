import { describe, expect, it } from 'vitest';
import { quorumRegisterEntry } from '#simulation/protocols/quorum-register/entry.ts';
import type { QuorumRegister } from '#simulation/protocols/quorum-register/messages.ts';
import { quorumRegister, type QuorumRegisterOptions } from '#simulation/protocols/quorum-register/protocol.ts';
import {
  findLinearizabilityViolation,
  findNonMonotonicReads,
  findStaleReads,
  type RegisterRequest,
} from '#simulation/protocols/kit/families/register-history.ts';
import { initialWorld } from '#simulation/simulator/apply.ts';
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
  findUnsettledSeeds,
  requireCounterexample,
} from '../../support/protocol-runs.ts';

const example = quorumRegisterEntry.example();
const withoutIdlePackets = example.withoutIdlePackets!;
const proof = searchForViolation(example, withoutIdlePackets);
const brokenRules = Object.keys(quorumRegisterEntry.brokenRules);
const read: RegisterRequest = { kind: 'read' };
const write = (value: string): RegisterRequest => ({ kind: 'write', value });

/** Builds a cluster of three replicas, followed by one client for each list of requests, starting at node 3. */
const buildCluster = (
  options: Partial<QuorumRegisterOptions>,
  ...clientRequests: readonly RegisterRequest[][]
): RunConfig<QuorumRegister> => ({
  protocol: quorumRegister({ replicas: 3, r: 2, w: 2, writesBack: false, ...options }),
  size: 3 + clientRequests.length,
  budget: { ...noFaults, fires: 0 },
  requests: [[], [], [], ...clientRequests],
  comparesHistory: true,
});
const searchFor = (config: RunConfig<QuorumRegister>, goal: (world: World<QuorumRegister>) => boolean) =>
  search(systemOf(config), goal, { limit: 100_000, representative: withoutIdlePackets }).kind;
const hasStaleRead = (world: World<QuorumRegister>) => findStaleReads(world).length > 0;

describe('a quorum register', () => {
  it(`with write-back is linearizable in all ${proof.states} states of a write and two reads on three replicas`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can return a stale value after an acknowledged write only if R + W is not more than N', () => {
    const searchForStaleRead = (r: number, w: number) =>
      searchFor(buildCluster({ r, w }, [write('x')], [read]), hasStaleRead);
    expect([
      searchForStaleRead(1, 1),
      searchForStaleRead(1, 2),
      searchForStaleRead(2, 2),
      searchForStaleRead(1, 3),
    ]).toEqual(['found', 'found', 'impossible', 'impossible']);
  });

  it('can show one client the new value and then the old one, even if R + W is more than N', () => {
    const config = buildCluster({}, [write('x')], [read, read]);
    expect(searchFor(config, (world) => findNonMonotonicReads(world).length > 0)).toBe('found');
  });

  it('only orders two writes correctly if the writers first ask for the latest version', () => {
    const buildTwoWriters = (asksVersion: boolean) => buildCluster({ asksVersion }, [write('x')], [write('y'), read]);
    const violatesLinearizability = (world: World<QuorumRegister>) => findLinearizabilityViolation(world) !== null;
    const searchSequentialRequests = (asksVersion: boolean) =>
      search(systemOf(buildTwoWriters(asksVersion)), violatesLinearizability, {
        limit: 100_000,
        representative: withoutIdlePackets,
        allow: (move, { waiting }) => move.kind !== 'request' || waiting.every((operation) => operation === null),
      }).kind;
    expect(searchSequentialRequests(true)).toBe('impossible');
    expect(searchForViolation(quorumRegisterEntry.example('versionIsNotAsked'), withoutIdlePackets).kind).toBe('found');
  });

  it('never returns a stale value once a stand-in has handed its write off to the replica', () => {
    const config: RunConfig<QuorumRegister> = {
      ...buildCluster({ standIns: 1 }),
      size: 6,
      budget: { ...noFaults, fires: 2 },
      requests: [[], [], [], [], [write('x')], [read]],
    };
    const hasNoHints = ({ nodes }: World<QuorumRegister>) => nodes.every(({ durable }) => durable.hints.length === 0);
    // The reader (node 5) may only start once the write has returned and every hint has been handed off.
    const isWithin = (world: World<QuorumRegister>) =>
      world.requestsMade[5] === 0 || (hasNoHints(world) && world.history.some(({ kind }) => kind === 'returned'));
    const result = search(systemOf(config, isWithin), hasStaleRead, {
      limit: 100_000,
      representative: withoutIdlePackets,
    });
    expect(result.kind).toBe('impossible');
  });

  it('hands off the stand-ins’ writes once the link is healed', () => {
    const sloppyExample = quorumRegisterEntry.example('sloppyQuorum');
    const faults = [
      { at: 0, move: { kind: 'cut', between: [0, 4] } as const },
      { at: 0, move: { kind: 'cut', between: [1, 4] } as const },
      { at: 300, move: { kind: 'heal', between: [0, 4] } as const },
      { at: 300, move: { kind: 'heal', between: [1, 4] } as const },
    ];
    expect(
      findUnsettledSeeds({ ...sloppyExample, invariants: [], timed: { ...sloppyExample.timed, faults } }, 2_000),
    ).toEqual([]);
  });

  it('shows what each replica holds, and which responses a reader has received so far', () => {
    expectSummaries(buildCluster({}, [write('x')], [read]), [
      ['Client 1 asks: write x', 'Client 1: confirmed by nobody'],
      ['Deliver Write(x) from Client 1 to A', 'A: holds x (on disk); version 1 by client 1 (on disk)'],
      ['Deliver Written from A to Client 1', 'Client 1: confirmed by A'],
      ['Client 2 asks: read', 'B: holds nothing (on disk)'],
      ['Deliver Read from Client 2 to A'],
      ['Deliver Value(x) from A to Client 2', 'Client 2: heard from A; newest x; version 1 by client 1'],
    ]);
  });

  it('shows which replica a stand-in is holding a value for', () => {
    const { config } = quorumRegisterEntry.example('sloppyQuorum');
    expectSummaries(config, [
      ['Client 1 asks: write x', 'D: hints [] (on disk)'],
      ['Client 1’s retry timer fires'],
      ['Deliver Write(x, for A) from Client 1 to D', 'D: hints [x:for A] (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    // The timed run uses seed 1, and shows up to 30 moves.
    expectGolden(quorumRegisterEntry, [
      formatTitledTranscript(
        'A write, and reads that store what they found',
        example.config,
        takeTimedMoves(example.config, 1, example.timed, 30),
      ),
      ...brokenRules.map((rule) =>
        formatBrokenRuleTranscript(
          quorumRegisterEntry,
          rule,
          requireCounterexample(quorumRegisterEntry.example(rule), withoutIdlePackets),
        ),
      ),
    ]);
  });
});

it.each([1, 2, 3, 5, 7])('if only one of %i replicas holds a value, all the others count as behind', (size) => {
  const { config, observations } = quorumRegisterEntry.example(undefined, size);
  const world = initialWorld(config);
  const durable = { held: { version: [1, size], value: 'x' }, hints: [] } as const;
  const nodes = world.nodes.map((node, self) => (self === size - 1 ? { ...node, durable } : node));
  expect(observations?.['replicasBehind']?.({ ...world, nodes })).toBe(size - 1);
});
