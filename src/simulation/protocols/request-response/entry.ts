import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { OperationId } from '#simulation/simulator/protocol.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import {
  totalCharged,
  requestResponse,
  serverNode,
  type RequestResponse,
  type RequestResponseBrokenRule,
} from './protocol.ts';

/** Returns the total amount that the server has charged, according to its disk. */
export const totalChargedByServer = ({ nodes }: World<RequestResponse>): number => {
  const server = nodes[serverNode];
  return server ? totalCharged(server.durable) : 0;
};

/** Returns the operations that were charged more than once, with one item for each extra charge. */
export const findDoubleCharges = ({ nodes }: World<RequestResponse>): readonly OperationId[] => {
  const operations = nodes[serverNode]?.durable.charges.map(({ operation }) => operation) ?? [];
  return operations.filter((operation, index) => operations.indexOf(operation) < index);
};

/**
 * Whether a client has given up, and so can't know if it was charged. A search that uses this needs `comparesHistory`.
 */
export const hasGivenUp = ({ history }: World<RequestResponse>): boolean =>
  history.some((event) => event.kind === 'returned' && event.response === 'unknown');

const chargedAtMostOnce: Invariant<World<RequestResponse>> = {
  name: 'Charged at most once',
  violation: (world) => {
    const [repeatedOperation] = findDoubleCharges(world);
    const charge = world.nodes[serverNode]?.durable.charges.find(({ operation }) => operation === repeatedOperation);
    return charge === undefined ? null : `a payment of ${charge.amount} was charged more than once`;
  },
};

const confirmedOnlyIfCharged: Invariant<World<RequestResponse>> = {
  name: 'Who is told "charged" was charged',
  violation: ({ nodes, history }) => {
    const confirmation = history.find((event) => event.kind === 'returned' && event.response === 'charged');
    const isValid =
      confirmation === undefined ||
      nodes[serverNode]?.durable.charges.some(({ operation }) => operation === confirmation.operation);
    return isValid ? null : 'a customer was told “charged”, and nothing was charged';
  },
};

/** See `RequestResponseOptions` for what each option means. */
const defaultOptions = {
  retries: 2,
  answersLater: true,
  keyDays: 0,
  rejectsOld: false,
  canReload: false,
  hasKeyOfOrder: false,
};

const responseLabels = { charged: 'charged', unknown: 'cannot know' } as const;

export const requestResponseEntry: CatalogEntry<RequestResponse> = {
  id: 'request-response',
  name: 'Request and response',
  source: 'Saltzer, Reed & Clark 1984, End-to-End Arguments in System Design',
  brokenRules: {
    noIdempotencyKey: 'A retry carries nothing by which the server could know it.',
    keyNotSavedWithWork: 'The key is saved in a second step, after the charge: a crash between loses it.',
  },
  options: defaultOptions,
  optionFields: {
    retries: { label: 'Retries of the customer' },
    answersLater: { label: 'The shop charges and answers in two steps' },
  },
  observations: {
    /** The number of charges that the shop has made. */
    charges: ({ nodes }) => nodes[serverNode]?.durable.charges.length ?? 0,
    amountCharged: totalChargedByServer,
    operationsChargedTwice: (world) => findDoubleCharges(world).length,
    /** The number of attempts that the customer has made at the current payment, or 0 if no payment is in progress. */
    tries: ({ nodes }) => Math.max(...nodes.map(({ volatile }) => volatile?.calling?.attempt ?? 0)),
    /** The outcome of the customer's last payment: "charged", "cannot know" if it gave up, or "nothing" so far. */
    customerKnows: ({ history }) => {
      const outcomes = history.flatMap((event) => (event.kind === 'returned' ? [responseLabels[event.response]] : []));
      return outcomes.at(-1) ?? 'nothing';
    },
  },
  example: (broken, _size, overrides) => {
    const options = { ...defaultOptions, ...overrides };
    const { retries } = options;
    const config: RunConfig<RequestResponse> = {
      protocol: requestResponse({ ...options, broken: broken as RequestResponseBrokenRule | undefined }),
      // The shop, and a customer (node 1) who pays 20.
      size: 2,
      budget: { ...noFaults, crashes: 1, drops: 1 },
      requests: [[], [20]],
      sheltered: [1],
      comparesHistory: true,
    };
    return {
      config,
      timed: { link: { latency: [2, 10], loss: 0.3, duplication: 0.1 } },
      bounds: [`each payment tried at most ${retries === 2 ? 'three' : retries + 1} times`],
      invariants: [chargedAtMostOnce, confirmedOnlyIfCharged],
      hasSettled: ({ waiting }) => waiting.every((operation) => operation === null),
    };
  },
};
