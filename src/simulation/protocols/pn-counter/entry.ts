import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createCrdtEntry } from '#simulation/protocols/kit/families/state-based-crdt-entry.ts';
import type { CrdtProtocol } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { pnCounter, type PnCounterBrokenRule, type PnCounterState, type PnCounterUpdate } from './protocol.ts';

export const pnCounterEntry: CatalogEntry<CrdtProtocol<PnCounterState, PnCounterUpdate>> = createCrdtEntry({
  id: 'pn-counter',
  name: 'PN-Counter',
  source: 'Shapiro et al. 2011, A comprehensive study of CRDTs, specification 7',
  brokenRules: {
    oneNumberGoesBothWays: 'Decrements lower the number that increments raise: the greater one wins, and undoes them.',
  },
  crdt: (broken) => pnCounter(broken as PnCounterBrokenRule | undefined),
  requests: [['increment', 'decrement'], ['decrement']],
  invariants: [],
});
