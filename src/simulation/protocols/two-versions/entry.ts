import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import {
  databaseNode,
  isRequestApplied,
  twoVersions,
  type TwoVersions,
  type TwoVersionsBrokenRule,
  type TwoVersionsRequest,
} from './protocol.ts';

/** Returns the changes that were acknowledged as saved, but are no longer in the order document. */
function findLostChanges({ nodes, history }: World<TwoVersions>): readonly TwoVersionsRequest[] {
  const order = nodes[databaseNode]?.durable.order;
  const acknowledgedOperations = new Set(
    history.flatMap((event) => (event.kind === 'returned' ? [event.operation] : [])),
  );
  return history.flatMap((event) =>
    event.kind === 'invoked' &&
    acknowledgedOperations.has(event.operation) &&
    order &&
    !isRequestApplied(order, event.request)
      ? [event.request]
      : [],
  );
}

const noLostChanges: Invariant<World<TwoVersions>> = {
  name: 'What was saved stays saved',
  violation: (world) => {
    const [lostChange] = findLostChanges(world);
    if (lostChange === undefined) return null;
    return 'note' in lostChange
      ? 'the note was saved, and it is gone'
      : 'the order was packed, and does not say so any more';
  },
};

const brokenRules: Record<TwoVersionsBrokenRule, string> = {
  dropsUnknownFields: 'Version 1 writes back only the fields that it knows.',
  overwritesNewerOrders: 'The database accepts a write that is based on an older order.',
};

export const twoVersionsEntry: CatalogEntry<TwoVersions> = {
  id: 'two-versions',
  name: 'Two versions at once',
  source: 'Protocol Buffers documentation, Unknown Fields',
  brokenRules,
  observations: {
    changesLost: (world) => findLostChanges(world).length,
    hasNote: ({ nodes }) => nodes[databaseNode]?.durable.order.note !== undefined,
    isPacked: ({ nodes }) => nodes[databaseNode]?.durable.order.status === 'packed',
  },
  example: (broken) => ({
    config: {
      protocol: twoVersions(broken as TwoVersionsBrokenRule | undefined),
      // The database, then version 1, which packs the order, and version 2, which adds the note.
      size: 3,
      budget: { ...noFaults, drops: 1, fires: 2 },
      requests: [[], [{ status: 'packed' }], [{ note: 'note' }]],
      sheltered: [1, 2],
      comparesHistory: true,
    },
    timed: { link: { latency: [2, 10], loss: 0.1, duplication: 0.1 }, thinkTime: [0, 20] },
    invariants: [noLostChanges],
    hasSettled: ({ waiting, requestsMade }) =>
      requestsMade[1] === 1 && requestsMade[2] === 1 && waiting.every((operation) => operation === null),
  }),
};
