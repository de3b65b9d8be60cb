import { formatCount } from '#base/plural.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { countDisagreeingReplicas } from '#simulation/protocols/kit/families/disagreeing-replicas.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { operationCounter, type OperationCounter, type OperationCounterBrokenRule } from './protocol.ts';

/** Returns the value that a client would read from each replica right now. */
export const listCounterValues = ({ nodes }: World<OperationCounter>): readonly number[] =>
  nodes.map(({ durable }) => durable.value);

const sum = (numbers: readonly number[]): number => numbers.reduce((subtotal, number) => subtotal + number, 0);

const incrementsCountOnce: Invariant<World<OperationCounter>> = {
  name: 'Each increment counts once',
  violation: ({ nodes }) => {
    const miscountingNode = nodes.findIndex(({ durable }) => durable.value !== sum(durable.delivered));
    const miscountedState = nodes[miscountingNode]?.durable;
    return miscountedState
      ? `node ${nodeLetter(miscountingNode)} has heard of ${formatCount(sum(miscountedState.delivered), 'increment')} and counts ${miscountedState.value}`
      : null;
  },
};

/** Fails as soon as recovery is impossible: a replica is missing an increment, and nothing more will ever be sent. */
const lostIncrementsAreResent: Invariant<World<OperationCounter>> = {
  name: 'A lost increment is sent again',
  violation: ({ nodes, network }) => {
    if (network.length > 0 || nodes.some(({ timers }) => timers.length > 0)) return null;
    const doValuesDiffer = nodes.some(({ durable }) => durable.value !== nodes[0]?.durable.value);
    return doValuesDiffer ? 'the counters differ, and nothing more will be sent' : null;
  },
};

const brokenRules: Record<OperationCounterBrokenRule, string> = {
  duplicatesCount: 'An increment that arrives again counts again.',
  lossesAreNotMended: 'An increment is sent once, whether it arrives or not.',
};

export const operationCounterEntry: CatalogEntry<OperationCounter> = {
  id: 'operation-counter',
  name: 'Operation-based counter',
  source: 'Shapiro et al. 2011, A comprehensive study of CRDTs, specification 5',
  brokenRules,
  options: { skipsSeen: true, savesSeen: true },
  observations: {
    /** How many replicas have counted the same increments as a lower-numbered replica, but show a different value. */
    disagreeingReplicas: ({ nodes }) =>
      countDisagreeingReplicas(
        nodes,
        ({ durable }) => durable.delivered.join(),
        ({ durable }) => `${durable.value}`,
      ),
    differentValues: (world) => new Set(listCounterValues(world)).size,
    /** Each replica's value, such as "2, 3". */
    shown: (world) => listCounterValues(world).join(', '),
    highestCount: (world) => Math.max(...listCounterValues(world)),
    lowestCount: (world) => Math.min(...listCounterValues(world)),
    /** How many increments are still waiting for a peer's acknowledgement, counted once per peer. */
    unconfirmed: ({ nodes }) =>
      sum(
        nodes.flatMap(({ durable: { delivered, acknowledged } }, self) =>
          acknowledged.map((count, peer) => (peer === self ? 0 : (delivered[self] ?? 0) - count)),
        ),
      ),
  },
  example: (broken, _size, overrides) => ({
    config: {
      protocol: operationCounter({ ...overrides, broken: broken as OperationCounterBrokenRule | undefined }),
      size: 2,
      budget: { ...noFaults, drops: 1, duplicates: 1 },
      requests: [['increment', 'increment'], ['increment']],
      comparesHistory: false,
    },
    timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [2, 20] },
    invariants: [incrementsCountOnce, lostIncrementsAreResent],
    // The clients make three increments in total.
    hasSettled: ({ nodes }) => nodes.every(({ durable }) => durable.value === 3),
  }),
};
