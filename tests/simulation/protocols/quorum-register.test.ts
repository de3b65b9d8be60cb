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

const sound = quorumRegisterEntry.example();
const withoutIdlePackets = sound.withoutIdlePackets!;
const proof = searchForViolation(sound, withoutIdlePackets);
const broken = Object.keys(quorumRegisterEntry.brokenRules);
const read: RegisterRequest = { kind: 'read' };
const write = (value: string): RegisterRequest => ({ kind: 'write', value });

/** Three replicas, and clients from node 3 on. */
const cluster = (
  options: Partial<QuorumRegisterOptions>,
  ...clients: readonly RegisterRequest[][]
): RunConfig<QuorumRegister> => ({
  protocol: quorumRegister({ replicas: 3, r: 2, w: 2, writesBack: false, ...options }),
  size: 3 + clients.length,
  budget: { ...noFaults, fires: 0 },
  requests: [[], [], [], ...clients],
  comparesHistory: true,
});
const reach = (config: RunConfig<QuorumRegister>, goal: (world: World<QuorumRegister>) => boolean) =>
  search(systemOf(config), goal, { limit: 100_000, representative: withoutIdlePackets }).kind;
const isStale = (world: World<QuorumRegister>) => findStaleReads(world).length > 0;

describe('a quorum register', () => {
  it(`with write-back is linearizable in all ${proof.states} states of a write and two reads on three replicas`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can return a stale value after an acknowledged write only if R + W is not more than N', () => {
    const stale = (r: number, w: number) => reach(cluster({ r, w }, [write('x')], [read]), isStale);
    expect([stale(1, 1), stale(1, 2), stale(2, 2), stale(1, 3)]).toEqual([
      'found',
      'found',
      'impossible',
      'impossible',
    ]);
  });

  it('can show one client the new value and then the old one, although R + W is more than N', () => {
    const config = cluster({}, [write('x')], [read, read]);
    expect(reach(config, (world) => findNonMonotonicReads(world).length > 0)).toBe('found');
  });

  it('puts two writers in the right order only if they first ask for the latest version', () => {
    const writers = (asksVersion: boolean) => cluster({ asksVersion }, [write('x')], [write('y'), read]);
    const isFaulty = (world: World<QuorumRegister>) => findLinearizabilityViolation(world) !== null;
    const oneAfterTheOther = (asksVersion: boolean) =>
      search(systemOf(writers(asksVersion)), isFaulty, {
        limit: 100_000,
        representative: withoutIdlePackets,
        allow: (move, { waiting }) => move.kind !== 'request' || waiting.every((operation) => operation === null),
      }).kind;
    expect(oneAfterTheOther(true)).toBe('impossible');
    expect(searchForViolation(quorumRegisterEntry.example('versionIsNotAsked'), withoutIdlePackets).kind).toBe('found');
  });

  it('never returns a stale value once a stand-in has handed its write over to the replica', () => {
    const config: RunConfig<QuorumRegister> = {
      ...cluster({ standIns: 1 }),
      size: 6,
      budget: { ...noFaults, fires: 2 },
      requests: [[], [], [], [], [write('x')], [read]],
    };
    const hasNoHint = ({ nodes }: World<QuorumRegister>) => nodes.every(({ durable }) => durable.hints.length === 0);
    const isWithin = (world: World<QuorumRegister>) =>
      world.requestsMade[5] === 0 || (hasNoHint(world) && world.history.some(({ kind }) => kind === 'returned'));
    const later = search(systemOf(config, isWithin), isStale, { limit: 100_000, representative: withoutIdlePackets });
    expect(later.kind).toBe('impossible');
  });

  it('hands over the writes of stand-ins once the link is healed', () => {
    const sloppy = quorumRegisterEntry.example('sloppyQuorum');
    const faults = [
      { at: 0, move: { kind: 'cut', between: [0, 4] } as const },
      { at: 0, move: { kind: 'cut', between: [1, 4] } as const },
      { at: 300, move: { kind: 'heal', between: [0, 4] } as const },
      { at: 300, move: { kind: 'heal', between: [1, 4] } as const },
    ];
    expect(findUnsettledSeeds({ ...sloppy, invariants: [], timed: { ...sloppy.timed, faults } }, 2_000)).toEqual([]);
  });

  it('shows what each replica holds, and what a reader has been told so far', () => {
    expectSummaries(cluster({}, [write('x')], [read]), [
      ['Client 1 asks: write x', 'Client 1: confirmed by nobody'],
      ['Deliver Write(x) from Client 1 to A', 'A: holds x (on disk); version 1 by client 1 (on disk)'],
      ['Deliver Written from A to Client 1', 'Client 1: confirmed by A'],
      ['Client 2 asks: read', 'B: holds nothing (on disk)'],
      ['Deliver Read from Client 2 to A'],
      ['Deliver Value(x) from A to Client 2', 'Client 2: heard from A; newest x; version 1 by client 1'],
    ]);
  });

  it('shows for which replica a stand-in keeps a value', () => {
    const { config } = quorumRegisterEntry.example('sloppyQuorum');
    expectSummaries(config, [
      ['Client 1 asks: write x', 'D: hints [] (on disk)'],
      ['Client 1’s retry timer fires'],
      ['Deliver Write(x, for A) from Client 1 to D', 'D: hints [x:for A] (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    expectGolden(quorumRegisterEntry, [
      formatTitledTranscript(
        'A write, and reads that store what they found',
        sound.config,
        takeTimedMoves(sound.config, 1, sound.timed, 30),
      ),
      ...broken.map((rule) =>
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
