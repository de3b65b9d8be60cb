/** The catalog entry for two-phase commit, with its invariants and observations. */
import { formatList } from '#base/format-list.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type FaultBudget, type RunConfig, type World } from '#simulation/simulator/world.ts';
import {
  coordinatorNode,
  twoPhaseCommit,
  type TwoPhaseCommit,
  type TwoPhaseCommitBrokenRule,
  type TwoPhaseCommitOptions,
} from './protocol.ts';

/**
 * Returns the running participants that have voted yes, and can't learn the outcome from any running node or from any
 * message in flight.
 */
export function findBlockedParticipants({ nodes, network }: World<TwoPhaseCommit>): readonly NodeId[] {
  const isInDoubt = (node: NodeId): boolean =>
    nodes[node]?.durable.isPrepared === true && nodes[node].durable.outcome === null;
  // A participant that isn't in doubt either knows the outcome or can still abort. The coordinator can decide once it
  // has the request.
  const canAnyNodeUnblock = nodes.some(
    ({ status, durable }, node) =>
      status === 'up' && !isInDoubt(node) && (node !== coordinatorNode || durable.operation !== null),
  );
  if (canAnyNodeUnblock || network.some(({ message }) => message.kind === 'Decision')) return [];
  return nodes.map((_, node) => node).filter((node) => nodes[node]?.status === 'up' && isInDoubt(node));
}

const agreement: Invariant<World<TwoPhaseCommit>> = {
  name: 'All who decide, decide the same',
  violation: ({ nodes }) => {
    const outcomes = nodes.map(({ durable }) => durable.outcome);
    const committedNode = outcomes.indexOf('commit');
    const abortedNode = outcomes.indexOf('abort');
    return committedNode >= 0 && abortedNode >= 0
      ? `node ${committedNode} has committed, node ${abortedNode} has aborted`
      : null;
  },
};

const validity: Invariant<World<TwoPhaseCommit>> = {
  name: 'Commit only if all have voted yes',
  violation: ({ nodes }) => {
    const hasCommitted = nodes.some(({ durable }) => durable.outcome === 'commit');
    const unpreparedNode = nodes.findIndex(({ durable }, node) => node !== coordinatorNode && !durable.isPrepared);
    return hasCommitted && unpreparedNode >= 0 ? `node ${unpreparedNode} has not voted yes` : null;
  },
};

/** Builds a config with a coordinator and its participants. The coordinator's client makes a single request. */
export const twoPhaseCommitConfig = (
  participantCount: number,
  options: TwoPhaseCommitOptions,
  budget: Partial<FaultBudget>,
): RunConfig<TwoPhaseCommit> => ({
  protocol: twoPhaseCommit(options),
  size: participantCount + 1,
  budget: { ...noFaults, ...budget },
  requests: Array.from({ length: participantCount + 1 }, (_, node) => (node === coordinatorNode ? ['commit'] : [])),
  comparesHistory: false,
});

export const twoPhaseCommitEntry: CatalogEntry<TwoPhaseCommit> = {
  id: 'two-phase-commit',
  name: 'Two-phase commit',
  source: 'Gray & Lamport 2006, Consensus on Transaction Commit, §3',
  brokenRules: { participantAbortsAlone: 'A participant that has voted yes gives up waiting, and aborts by itself.' },
  notes: (world, names) => {
    const blockedNames = findBlockedParticipants(world).map((node) => names[node] ?? '');
    return blockedNames.length > 0 ? [`nobody still running can free ${formatList(blockedNames)}`] : [];
  },
  observations: {
    /** The number of participants that have voted yes, and that no running node can unblock. */
    stuckParticipants: (world) => findBlockedParticipants(world).length,
    committed: ({ nodes }) => nodes.filter(({ durable }) => durable.outcome === 'commit').length,
    aborted: ({ nodes }) => nodes.filter(({ durable }) => durable.outcome === 'abort').length,
    /** Whether one node has committed and another has aborted. */
    disagreement: (world) => agreement.violation(world) !== null,
  },
  example: (broken) => ({
    config: twoPhaseCommitConfig(
      2,
      { broken: broken as TwoPhaseCommitBrokenRule | undefined },
      { crashes: 1, fires: 2 },
    ),
    timed: {
      link: { latency: [5, 15], loss: 0.1, duplication: 0.1 },
      faults: [
        { at: 25, move: { kind: 'crash', node: coordinatorNode } },
        { at: 400, move: { kind: 'restart', node: coordinatorNode } },
      ],
    },
    invariants: [agreement, validity],
    // No messages are in flight, every node is up, no participant is in doubt, and the coordinator has decided.
    hasSettled: ({ nodes, network }) =>
      network.length === 0 &&
      nodes.every(({ durable, status }) => status === 'up' && (!durable.isPrepared || durable.outcome !== null)) &&
      nodes[coordinatorNode]?.durable.outcome !== null,
  }),
};
