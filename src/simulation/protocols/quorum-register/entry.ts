/** The catalog entry of the quorum register, with its invariants and observations. */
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
 * The world without packets that can no longer change anything: answers to phases that are over, questions whose
 * answers would come too late, and writes that the replica already has or has replaced. A search that uses it in place
 * of the full world finds far fewer states, but the same histories.
 */
function withoutIdlePackets(world: World<QuorumRegister>): World<QuorumRegister> {
  const isOpen = (client: NodeId, operation: OperationId, phase: PendingQuorumOperation['phase']): boolean => {
    const open = world.nodes[client]?.volatile?.open;
    return open?.operation === operation && open.phase === phase;
  };
  return filterPackets(world, ({ from, to, message }) => {
    if (message.kind === 'read') return isOpen(from, message.operation, 'ask');
    if (message.kind === 'value') return isOpen(to, message.operation, 'ask');
    if (message.kind === 'written') return isOpen(to, message.operation, 'store');
    if (message.kind !== 'write' || message.home !== null) return true;
    return isOpen(from, message.operation, 'store') || hasNewerVersion(message.held, world.nodes[to]?.durable.held);
  });
}

/** Renames replicas wherever a client or a stand-in has stored their names. */
const renaming: NodeRenaming<QuorumRegister> = {
  durable: ({ held, hints }, rename) => ({
    held,
    hints: hints.map((hint) => ({ ...hint, home: rename(hint.home) })).sort((one, other) => one.home - other.home),
  }),
  volatile: ({ open }, rename) => ({
    open: open && { ...open, heard: open.heard.map(rename).sort((one, other) => one - other) },
  }),
  message: (message, rename) =>
    message.kind === 'write' && message.home !== null ? { ...message, home: rename(message.home) } : message,
};

const isOneAtATime = ({ waiting }: World<QuorumRegister>): boolean =>
  waiting.filter((operation) => operation !== null).length <= 1;

const linearizability: Invariant<World<QuorumRegister>> = {
  name: 'Linearizability',
  violation: findLinearizabilityViolation,
};

/** How many replicas hold an older value than another replica. */
function replicasBehind({ nodes }: World<QuorumRegister>, replicas: number): number {
  const held = nodes.slice(0, replicas).map(({ durable }) => durable.held);
  return held.filter((one) => held.some((other) => hasNewerVersion(other, one))).length;
}

/** How many replicas the example has unless a size is given. They are the first nodes. */
const USUAL_REPLICAS = 3;

const majorities = (replicas: number) => ({ r: Math.floor(replicas / 2) + 1, w: Math.floor(replicas / 2) + 1 });

/** The default options. Most of the rules are switched off by choosing other options. */
const options = { r: 2, w: 2, writesBack: true, asksVersion: false, standIns: 0 };

const optionsOfRule: Readonly<Record<string, Partial<typeof options>>> = {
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
  sizes: [USUAL_REPLICAS, 1, 2, 4, 5, 6, 7],
  sizeLabel: 'N: replicas',
  options,
  optionsFor: majorities,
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
    /** How many values stand-ins are still keeping for other replicas. */
    hintsKept: ({ nodes }) => nodes.reduce((sum, { durable }) => sum + durable.hints.length, 0),
    /** How many of these values are at stand-ins that are up, and so can still be handed over. */
    hintsWithinReach: ({ nodes }) =>
      nodes.reduce((sum, { status, durable }) => sum + (status === 'up' ? durable.hints.length : 0), 0),
  },
  example: (broken, replicas = USUAL_REPLICAS, overrides) => {
    const isSloppy = broken === 'sloppyQuorum';
    const hasTwoWriters = broken === 'versionIsNotAsked';
    const chosen = { ...options, ...majorities(replicas), ...optionsOfRule[broken ?? ''], ...overrides };
    const { standIns } = chosen;
    const read = { kind: 'read' } as const;
    const reads = isSloppy ? [read] : [read, read];
    const config: RunConfig<QuorumRegister> = {
      protocol: quorumRegister({ replicas, ...chosen }),
      size: replicas + standIns + 2,
      budget: { ...noFaults, fires: standIns > 0 ? 1 : 0 },
      requests: [
        ...Array.from({ length: replicas + standIns }, () => []),
        hasTwoWriters ? [{ kind: 'write', value: 'x' }, read] : [{ kind: 'write', value: 'x' }],
        hasTwoWriters ? [{ kind: 'write', value: 'y' }] : reads,
      ],
      sheltered: [replicas + standIns, replicas + standIns + 1],
      comparesHistory: true,
    };
    return {
      config,
      // Without these two rules, things already go wrong when operations run one after another, and allowing only that
      // keeps the search short.
      ...((isSloppy || hasTwoWriters) && { within: isOneAtATime, bounds: ['one operation at a time'] }),
      // With stand-ins, the replicas are not interchangeable, because each stand-in stands in for a particular replica.
      ...(standIns === 0 && { symmetry: { groups: [Array.from({ length: replicas }, (_, node) => node)], renaming } }),
      withoutIdlePackets,
      observations: { replicasBehind: (world) => replicasBehind(world, replicas) },
      timed: { link: { latency: [2, 10], loss: 0.2, duplication: 0.1 }, thinkTime: [0, 20] },
      invariants: [linearizability],
      hasSettled: ({ nodes, waiting }) =>
        waiting.every((operation) => operation === null) && nodes.every(({ durable }) => durable.hints.length === 0),
    };
  },
};
