import type { Projection } from './projection.ts';

export const importsProjection: Projection<'imports'> = {
  initial: () => ({ changes: [], pairings: [], names: [] }),
  on: {
    importChanged: (row, { version, import: id, label, holds, releases }) => ({
      ...row,
      changes: [...row.changes, { version, import: id, label, holds, releases }],
    }),
    cardsPaired: (row, { version, pairs }) => ({ ...row, pairings: [...row.pairings, { version, pairs }] }),
    deckNamed: (row, { version, import: id, name, replaces }) => ({
      ...row,
      names: [...row.names, { version, import: id, name, replaces }],
    }),
    importUndone: ({ changes, pairings, names }, undone) => ({
      changes: changes.filter(({ version }) => version !== undone.version),
      pairings: pairings.filter(({ version }) => version !== undone.version),
      names: names.filter(({ version }) => version !== undone.version),
    }),
  },
};
