import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createCrdtEntry } from '#simulation/protocols/kit/families/state-based-crdt-entry.ts';
import type { CrdtProtocol } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { createLostElementCounter } from '#simulation/protocols/two-phase-set/entry.ts';
import type { SetUpdate } from '#simulation/protocols/two-phase-set/protocol.ts';
import { orSet, listOrSetElements, type OrSetBrokenRule, type OrSetState } from './protocol.ts';

export const orSetEntry: CatalogEntry<CrdtProtocol<OrSetState, SetUpdate>> = createCrdtEntry({
  id: 'or-set',
  name: 'OR-Set',
  source: 'Shapiro et al. 2011, A comprehensive study of CRDTs, specification 15',
  brokenRules: { tagsAreNotUnique: 'Every add of an element has the same tag: once removed, it cannot be added back.' },
  crdt: (broken) => orSet(broken as OrSetBrokenRule | undefined),
  requests: [
    [
      { kind: 'add', element: 'milk' },
      { kind: 'remove', element: 'milk' },
      { kind: 'add', element: 'milk' },
    ],
    [{ kind: 'add', element: 'milk' }],
  ],
  observations: { elementsLost: createLostElementCounter(orSet()) },
  comparesHistory: true,
  invariants: [
    {
      name: 'An element that was added back is there',
      // Node A makes three requests, and is the only node that removes the element. Its last request is an add, so the
      // element must be present after that.
      violation: ({ nodes, requestsMade }) => {
        const state = nodes[0]?.durable.state;
        return requestsMade[0] === 3 && state && listOrSetElements(state).length === 0
          ? 'A added milk back, and does not have it'
          : null;
      },
    },
  ],
});
