import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import type { CatalogEntry, Observations } from '../catalog-entry.ts';
import { countDisagreeingReplicas } from './disagreeing-replicas.ts';
import {
  hasConverged,
  type CrdtProtocol,
  crdtProtocol,
  type StateBasedCrdt,
  strongConvergence,
  formatReplicaValues,
} from './state-based-crdt.ts';

interface EntryParts<State, Update> {
  readonly id: string;
  readonly name: string;
  readonly source: string;
  readonly brokenRules: Readonly<Record<string, string>>;
  readonly crdt: (broken?: string) => StateBasedCrdt<State, Update>;
  readonly requests: readonly (readonly Update[])[];
  readonly invariants: readonly Invariant<World<CrdtProtocol<State, Update>>>[];
  readonly observations?: Observations<World<CrdtProtocol<State, Update>>>;
  /** Whether a search treats two worlds as different if only their histories differ. */
  readonly comparesHistory?: boolean;
}

/**
 * The catalog entry of a state-based CRDT. It has a replica for each client, and optionally one more. A search allows
 * three syncs, one duplicated message and one lost message.
 */
export function createCrdtEntry<State, Update>({
  crdt,
  requests: updates,
  invariants,
  comparesHistory = false,
  ...rest
}: EntryParts<State, Update>): CatalogEntry<CrdtProtocol<State, Update>> {
  const value = (state: State) => crdt().value(state);
  return {
    ...rest,
    observations: {
      /** Replicas that have seen the same updates as another replica, but show something else. */
      disagreeingReplicas: ({ nodes }) =>
        countDisagreeingReplicas(
          nodes,
          ({ durable }) => durable.seen.join(),
          ({ durable }) => canonicalJson(value(durable.state)),
        ),
      /** How many different values the replicas show. */
      differentValues: ({ nodes }) => new Set(nodes.map(({ durable }) => canonicalJson(value(durable.state)))).size,
      /** What each replica shows, such as "2, 3" or "{milk}, {}". */
      shown: (world) => formatReplicaValues(crdt(), world).join(', '),
      ...rest.observations,
    },
    sizes: [updates.length, updates.length + 1],
    example: (broken, size = updates.length) => {
      const own = crdt(broken);
      const requests = Array.from({ length: size }, (_, node) => updates[node] ?? []);
      return {
        config: {
          protocol: crdtProtocol(own),
          size,
          budget: { ...noFaults, fires: 3, duplicates: 1, drops: 1 },
          requests,
          comparesHistory,
        },
        timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [2, 20] },
        invariants: [strongConvergence(own), ...invariants],
        hasSettled: (world) => hasConverged(own, requests, world),
      };
    },
  };
}

/** An invariant that each replica's state must satisfy on its own. */
export const perReplicaInvariant = <State, Update>(
  name: string,
  violation: (state: State, seen: readonly number[], node: NodeId) => string | null,
): Invariant<World<CrdtProtocol<State, Update>>> => ({
  name,
  violation: ({ nodes }) =>
    nodes.map(({ durable }, node) => violation(durable.state, durable.seen, node)).find((found) => found !== null) ??
    null,
});
