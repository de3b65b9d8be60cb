/** The catalog entry for the quorum register, with its invariants and observations. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { filterPackets } from '#simulation/protocols/kit/families/filter-packets.ts';
import {
  findLinearizabilityViolation,
  describeRegisterAnomalies,
  registerObservations,
} from '#simulation/protocols/kit/families/register-history.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId, OperationId } from '#simulation/simulator/protocol.ts';
import type { NodeRenaming } from '#simulation/simulator/symmetry.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { assessQuorums } from './assess.ts';
import { hasNewerVersion, type PendingQuorumOperation, type QuorumRegister } from './messages.ts';
import { quorumRegister } from './protocol.ts';

/**
 * Removes the packets that can no longer change anything: queries and responses from a phase that has finished, and
 * writes from such a phase that are no newer than the replica's value. A search over the reduced world visits far fewer
 * states, but finds the same histories.
 */
function withoutIdlePackets(world: World<QuorumRegister>): World<QuorumRegister> {
  const isInPhase = (client: NodeId, operation: OperationId, phase: PendingQuorumOperation['phase']): boolean => {
    const pending = world.nodes[client]?.volatile?.open;
    return pending?.operation === operation && pending.phase === phase;
  };
  return filterPackets(world, ({ from, to, message }) => {
    if (message.kind === 'read') return isInPhase(from, message.operation, 'ask');
    if (message.kind === 'value') return isInPhase(to, message.operation, 'ask');
    if (message.kind === 'written') return isInPhase(to, message.operation, 'store');
    // Hand-off messages and writes to fallback nodes are always kept.
    if (message.kind !== 'write' || message.home !== null) return true;
    return isInPhase(from, message.operation, 'store') || hasNewerVersion(message.held, world.nodes[to]?.durable.held);
  });
}

/** For symmetry reduction: rewrites the replica IDs in hints, in clients' pending operations and in messages. */
const renaming: NodeRenaming<QuorumRegister> = {
  durable: ({ held, hints }, rename) => ({
    held,
    hints: hints.map((hint) => ({ ...hint, home: rename(hint.home) })).sort((a, b) => a.home - b.home),
  }),
  volatile: ({ open }, rename) => ({
    open: open && { ...open, heard: open.heard.map(rename).sort((a, b) => a - b) },
  }),
  message: (message, rename) =>
    message.kind === 'write' && message.home !== null ? { ...message, home: rename(message.home) } : message,
};

const hasNoConcurrentOperations = ({ waiting }: World<QuorumRegister>): boolean =>
  waiting.filter((operation) => operation !== null).length <= 1;

const linearizability: Invariant<World<QuorumRegister>> = {
  name: 'Linearizability',
  violation: findLinearizabilityViolation,
};

/** Counts the replicas that hold an older value than some other replica. */
function countStaleReplicas({ nodes }: World<QuorumRegister>, replicaCount: number): number {
  const values = nodes.slice(0, replicaCount).map(({ durable }) => durable.held);
  return values.filter((value) => values.some((otherValue) => hasNewerVersion(otherValue, value))).length;
}

/** The replicas are the first nodes, followed by the fallback nodes and the two clients. */
const DEFAULT_REPLICA_COUNT = 3;

const getMajorityQuorums = (replicaCount: number) => ({
  r: Math.floor(replicaCount / 2) + 1,
  w: Math.floor(replicaCount / 2) + 1,
});

/** See `QuorumRegisterOptions` for what each option means. `standIns` is the number of fallback nodes. */
const defaultOptions = { r: 2, w: 2, writesBack: true, asksVersion: false, standIns: 0 };

/**
 * These broken rules override the default options. The other one, `versionIsNotAsked`, adds a second writer instead.
 */
const optionsByBrokenRule: Readonly<Record<string, Partial<typeof defaultOptions>>> = {
  quorumsDoNotOverlap: { r: 1, w: 1 },
  noWriteBack: { writesBack: false },
  sloppyQuorum: { standIns: 1 },
};

export const quorumRegisterEntry: CatalogEntry<QuorumRegister> = {
  id: 'quorum-register',
  name: 'Quorum register',
  source:
    'Attiya, Bar-Noy & Dolev 1995, Sharing Memory Robustly in Message-Passing Systems; DeCandia et al. 2007, Dynamo, §4.5–4.6',
  brokenRules: {
    quorumsDoNotOverlap: 'R + W is not more than N: a read may ask none of the replicas that were written.',
    noWriteBack: 'A read does not store what it found before it answers.',
    sloppyQuorum: 'Fallback nodes count towards W: a quorum may hold none of the replicas that are read.',
    versionIsNotAsked: 'A writer among several counts its own versions, and does not ask for the largest.',
  },
  sizes: [DEFAULT_REPLICA_COUNT, 1, 2, 4, 5, 6, 7],
  sizeLabel: 'N: replicas',
  options: defaultOptions,
  getOptionsForSize: getMajorityQuorums,
  optionFields: {
    r: { label: 'R: answers that a read needs' },
    w: { label: 'W: answers that a write needs' },
    standIns: { label: 'Fallback nodes that take writes for silent replicas', range: [0, 2] },
    writesBack: { label: 'A read writes its value back before it returns' },
    asksVersion: { label: 'A write first asks R replicas for the latest version' },
  },
  assess: assessQuorums,
  notes: describeRegisterAnomalies,
  observations: {
    ...registerObservations,
    /** The number of hints that fallback nodes are still storing for replicas. */
    hintsKept: ({ nodes }) => nodes.reduce((sum, { durable }) => sum + durable.hints.length, 0),
    /** The number of hints on fallback nodes that are up, and so can still be handed off. */
    hintsWithinReach: ({ nodes }) =>
      nodes.reduce((sum, { status, durable }) => sum + (status === 'up' ? durable.hints.length : 0), 0),
  },
  example: (broken, replicas = DEFAULT_REPLICA_COUNT, overrides) => {
    const isSloppyQuorum = broken === 'sloppyQuorum';
    const hasTwoWriters = broken === 'versionIsNotAsked';
    const options = {
      ...defaultOptions,
      ...getMajorityQuorums(replicas),
      ...optionsByBrokenRule[broken ?? ''],
      ...overrides,
    };
    const { standIns: fallbackCount } = options;
    const read = { kind: 'read' } as const;
    const reads = isSloppyQuorum ? [read] : [read, read];
    const config: RunConfig<QuorumRegister> = {
      protocol: quorumRegister({ replicas, ...options }),
      size: replicas + fallbackCount + 2,
      budget: { ...noFaults, fires: fallbackCount > 0 ? 1 : 0 },
      requests: [
        ...Array.from({ length: replicas + fallbackCount }, () => []),
        hasTwoWriters ? [{ kind: 'write', value: 'x' }, read] : [{ kind: 'write', value: 'x' }],
        hasTwoWriters ? [{ kind: 'write', value: 'y' }] : reads,
      ],
      sheltered: [replicas + fallbackCount, replicas + fallbackCount + 1],
      comparesHistory: true,
    };
    return {
      config,
      // With either of these rules broken, even sequential operations go wrong, and allowing only those keeps the
      // search short.
      ...((isSloppyQuorum || hasTwoWriters) && {
        within: hasNoConcurrentOperations,
        bounds: ['one operation at a time'],
      }),
      // With fallback nodes, the replicas aren't interchangeable, because the silent replicas with the lowest IDs are
      // covered first.
      ...(fallbackCount === 0 && {
        symmetry: { groups: [Array.from({ length: replicas }, (_, node) => node)], renaming },
      }),
      withoutIdlePackets,
      observations: { replicasBehind: (world) => countStaleReplicas(world, replicas) },
      timed: { link: { latency: [2, 10], loss: 0.2, duplication: 0.1 }, thinkTime: [0, 20] },
      invariants: [linearizability],
      hasSettled: ({ nodes, waiting }) =>
        waiting.every((operation) => operation === null) && nodes.every(({ durable }) => durable.hints.length === 0),
    };
  },
};
