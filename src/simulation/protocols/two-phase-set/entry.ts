import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createCrdtEntry } from '#simulation/protocols/kit/families/state-based-crdt-entry.ts';
import type { CrdtProtocol, StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import type { World } from '#simulation/simulator/world.ts';
import { twoPhaseSet, type SetUpdate, type TwoPhaseSetBrokenRule, type TwoPhaseSetState } from './protocol.ts';

/**
 * Returns a function that counts lost elements. An element is lost if a replica doesn't show it, even though its own
 * client's last update to it was an add and no other client ever removed it. A search that uses this needs
 * `comparesHistory`.
 */
export function createLostElementCounter<State>({ value }: StateBasedCrdt<State, SetUpdate>) {
  return ({ nodes, history }: World<CrdtProtocol<State, SetUpdate>>): number => {
    const updates = history.flatMap((event) =>
      event.kind === 'invoked' ? [{ node: event.node, ...event.request }] : [],
    );
    const lostAdds = updates.filter(({ node, kind, element }, index) => {
      const isLastUpdate = updates
        .slice(index + 1)
        .every((laterUpdate) => laterUpdate.node !== node || laterUpdate.element !== element);
      const hasNoRemoteRemoval = updates.every(
        (update) => update.kind === 'add' || update.node === node || update.element !== element,
      );
      const state = nodes[node]?.durable.state;
      const visibleElements = state === undefined ? [] : value(state);
      return (
        kind === 'add' &&
        isLastUpdate &&
        hasNoRemoteRemoval &&
        Array.isArray(visibleElements) &&
        !visibleElements.includes(element)
      );
    });
    return new Set(lostAdds.map(({ element }) => element)).size;
  };
}

export const twoPhaseSetEntry: CatalogEntry<CrdtProtocol<TwoPhaseSetState, SetUpdate>> = createCrdtEntry({
  id: 'two-phase-set',
  name: '2P-Set',
  source: 'Shapiro et al. 2011, A comprehensive study of CRDTs, specification 12',
  brokenRules: { noTombstones: 'A removed element leaves no tombstone: the next merge brings it back.' },
  crdt: (broken) => twoPhaseSet(broken as TwoPhaseSetBrokenRule | undefined),
  requests: [
    [
      { kind: 'add', element: 'milk' },
      { kind: 'remove', element: 'milk' },
    ],
    [{ kind: 'add', element: 'bread' }],
  ],
  invariants: [],
  observations: { elementsLost: createLostElementCounter(twoPhaseSet()) },
  comparesHistory: true,
});
