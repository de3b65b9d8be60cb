import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createCrdtEntry } from '#simulation/protocols/kit/families/state-based-crdt-entry.ts';
import type { CrdtProtocol } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { textCrdt, type SharedTextBrokenRule, type TextState, type TextUpdate } from './protocol.ts';

export const sharedTextEntry: CatalogEntry<CrdtProtocol<TextState, TextUpdate>> = createCrdtEntry({
  id: 'shared-text',
  name: 'Shared text',
  source: 'Roh et al. 2011, Replicated abstract data types: Building blocks for collaborative applications',
  brokenRules: {
    plainPlaces: 'Copies only tell each other the place of a changed word: by then, another word may be there.',
    tiesByArrival: 'Two words written at the same place are put in the order in which they arrive: copies can differ.',
  },
  crdt: (broken) => textCrdt(broken as SharedTextBrokenRule | undefined),
  requests: [
    [{ kind: 'write', word: 'new', before: 'blue' }],
    [
      { kind: 'delete', word: 'blue' },
      { kind: 'write', word: 'dry', before: 'shoes' },
    ],
  ],
  invariants: [],
});
