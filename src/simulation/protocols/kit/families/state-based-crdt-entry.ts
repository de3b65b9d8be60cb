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

/** The fields that `CatalogEntry` also has mean the same here. */
interface CrdtEntryDefinition<State, Update> {
  readonly id: string;
  readonly name: string;
  readonly source: string;
  readonly brokenRules: Readonly<Record<string, string>>;
  /** Creates the CRDT, with the rule named by `broken` disabled, if there is one. */
  readonly crdt: (broken?: string) => StateBasedCrdt<State, Update>;
  /** For each client, the updates that it makes, in order. */
  readonly requests: readonly (readonly Update[])[];
  readonly invariants: readonly Invariant<World<CrdtProtocol<State, Update>>>[];
  readonly observations?: Observations<World<CrdtProtocol<State, Update>>>;
  /** Whether a search treats two worlds as different if only their histories differ. */
  readonly comparesHistory?: boolean;
}

/**
 * Creates the catalog entry for a state-based CRDT. The cluster has one replica per client, and optionally one extra. A
 * search allows three syncs, one duplicated message and one lost message.
 */
export function createCrdtEntry<State, Update>({
  crdt: createCrdt,
  requests: updatesByClient,
  invariants,
  comparesHistory = false,
  ...entryFields
}: CrdtEntryDefinition<State, Update>): CatalogEntry<CrdtProtocol<State, Update>> {
  const readValue = (state: State) => createCrdt().value(state);
  return {
    ...entryFields,
    observations: {
      /** How many replicas have seen the same updates as a lower-numbered replica, but show a different value. */
      disagreeingReplicas: ({ nodes }) =>
        countDisagreeingReplicas(
          nodes,
          ({ durable }) => durable.seen.join(),
          ({ durable }) => canonicalJson(readValue(durable.state)),
        ),
      /** How many different values the replicas show. */
      differentValues: ({ nodes }) => new Set(nodes.map(({ durable }) => canonicalJson(readValue(durable.state)))).size,
      /** Each replica's value, such as "2, 3" or "{milk}, {}". */
      shown: (world) => formatReplicaValues(createCrdt(), world).join(', '),
      ...entryFields.observations,
    },
    sizes: [updatesByClient.length, updatesByClient.length + 1],
    example: (broken, size = updatesByClient.length) => {
      const crdt = createCrdt(broken);
      const requests = Array.from({ length: size }, (_, node) => updatesByClient[node] ?? []);
      return {
        config: {
          protocol: crdtProtocol(crdt),
          size,
          budget: { ...noFaults, fires: 3, duplicates: 1, drops: 1 },
          requests,
          comparesHistory,
        },
        timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [2, 20] },
        invariants: [strongConvergence(crdt), ...invariants],
        hasSettled: (world) => hasConverged(crdt, requests, world),
      };
    },
  };
}

/**
 * Builds an invariant that checks each replica separately, and reports the first violation. `seen` counts the updates
 * that the replica has seen from each node.
 */
export const perReplicaInvariant = <State, Update>(
  name: string,
  violation: (state: State, seen: readonly number[], node: NodeId) => string | null,
): Invariant<World<CrdtProtocol<State, Update>>> => ({
  name,
  violation: ({ nodes }) =>
    nodes
      .map(({ durable }, node) => violation(durable.state, durable.seen, node))
      .find((message) => message !== null) ?? null,
});
