import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { perReplicaInvariant, createCrdtEntry } from '#simulation/protocols/kit/families/state-based-crdt-entry.ts';
import type { CrdtProtocol } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import { gCounter, sumCounts, type GCounterBrokenRule, type GCounterState } from './protocol.ts';

export const gCounterEntry: CatalogEntry<CrdtProtocol<GCounterState, 'increment'>> = createCrdtEntry({
  id: 'g-counter',
  name: 'G-Counter',
  source: 'Shapiro et al. 2011, A comprehensive study of CRDTs, specification 6',
  brokenRules: { mergeAdds: 'The merge adds the numbers: merging twice counts twice.' },
  crdt: (broken) => gCounter(broken as GCounterBrokenRule | undefined),
  requests: [['increment', 'increment'], ['increment']],
  invariants: [
    perReplicaInvariant('A replica counts each update it has seen once', (state, seenCounts, node) =>
      sumCounts(state) === sumCounts(seenCounts)
        ? null
        : `node ${nodeLetter(node)} has seen ${sumCounts(seenCounts)} updates and counts ${sumCounts(state)}`,
    ),
  ],
});
