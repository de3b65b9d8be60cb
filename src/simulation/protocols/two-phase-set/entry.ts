import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createCrdtEntry } from '#simulation/protocols/kit/families/state-based-crdt-entry.ts';
import type { CrdtProtocol, StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import type { World } from '#simulation/simulator/world.ts';
import { twoPhaseSet, type SetUpdate, type TwoPhaseSetBrokenRule, type TwoPhaseSetState } from './protocol.ts';

/**
 * Counts the elements that a replica does not show, although its own client added them last and no other client ever
 * removed them. Searches need `comparesHistory` for this.
 */
export function createLostElementCounter<State>({ value }: StateBasedCrdt<State, SetUpdate>) {
  return ({ nodes, history }: World<CrdtProtocol<State, SetUpdate>>): number => {
    const asked = history.flatMap((event) =>
      event.kind === 'invoked' ? [{ node: event.node, ...event.request }] : [],
    );
    const lost = asked.filter(({ node, kind, element }, index) => {
      const isLast = asked.slice(index + 1).every((later) => later.node !== node || later.element !== element);
      const isRemovedByNoOther = asked.every(
        (other) => other.kind === 'add' || other.node === node || other.element !== element,
      );
      const state = nodes[node]?.durable.state;
      const shown = state === undefined ? [] : value(state);
      return kind === 'add' && isLast && isRemovedByNoOther && Array.isArray(shown) && !shown.includes(element);
    });
    return new Set(lost.map(({ element }) => element)).size;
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
