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

/** The total that the server has charged, according to its disk. */
export const totalChargedByServer = ({ nodes }: World<RequestResponse>): number => {
  const shop = nodes[serverNode];
  return shop ? totalCharged(shop.durable) : 0;
};

/** Operations that were charged more than once. */
export const findDoubleCharges = ({ nodes }: World<RequestResponse>): readonly OperationId[] => {
  const operations = nodes[serverNode]?.durable.charges.map(({ operation }) => operation) ?? [];
  return operations.filter((operation, index) => operations.indexOf(operation) < index);
};

/**
 * Whether a client has given up, and so cannot know whether it was charged. Searches need `comparesHistory` for this.
 */
export const hasGivenUp = ({ history }: World<RequestResponse>): boolean =>
  history.some((event) => event.kind === 'returned' && event.response === 'unknown');

const chargedAtMostOnce: Invariant<World<RequestResponse>> = {
  name: 'Charged at most once',
  violation: (world) => {
    const [twice] = findDoubleCharges(world);
    const charge = world.nodes[serverNode]?.durable.charges.find(({ operation }) => operation === twice);
    return charge === undefined ? null : `a payment of ${charge.amount} was charged more than once`;
  },
};

const saidSoOnlyIfCharged: Invariant<World<RequestResponse>> = {
  name: 'Who is told "charged" was charged',
  violation: ({ nodes, history }) => {
    const told = history.find((event) => event.kind === 'returned' && event.response === 'charged');
    const isTrue =
      told === undefined || nodes[serverNode]?.durable.charges.some(({ operation }) => operation === told.operation);
    return isTrue ? null : 'a customer was told “charged”, and nothing was charged';
  },
};

/** `RequestResponseOptions` says what each of them means. */
const options = {
  retries: 2,
  answersLater: true,
  keyDays: 0,
  rejectsOld: false,
  canReload: false,
  hasKeyOfOrder: false,
};

const answerWords = { charged: 'charged', unknown: 'cannot know' } as const;

export const requestResponseEntry: CatalogEntry<RequestResponse> = {
  id: 'request-response',
  name: 'Request and response',
  source: 'Saltzer, Reed & Clark 1984, End-to-End Arguments in System Design',
  brokenRules: {
    noIdempotencyKey: 'A retry carries nothing by which the server could know it.',
    keyNotSavedWithWork: 'The key is saved in a second step, after the charge: a crash between loses it.',
  },
  options,
  optionFields: {
    retries: { label: 'Retries of the customer' },
    answersLater: { label: 'The shop charges and answers in two steps' },
  },
  observations: {
    /** How often the shop has charged somebody. */
    charges: ({ nodes }) => nodes[serverNode]?.durable.charges.length ?? 0,
    /** How much it has charged in total. */
    amountCharged: totalChargedByServer,
    operationsChargedTwice: (world) => findDoubleCharges(world).length,
    /** How many attempts the customer has made for the current payment, or 0 if there is none. */
    tries: ({ nodes }) => Math.max(...nodes.map(({ volatile }) => volatile?.calling?.attempt ?? 0)),
    /** The last thing the customer was told: "nothing", "charged", or "cannot know" if it has given up. */
    customerKnows: ({ history }) => {
      const told = history.flatMap((event) => (event.kind === 'returned' ? [answerWords[event.response]] : []));
      return told.at(-1) ?? 'nothing';
    },
  },
  example: (broken, _size, overrides) => {
    const chosen = { ...options, ...overrides };
    const { retries } = chosen;
    const config: RunConfig<RequestResponse> = {
      protocol: requestResponse({ ...chosen, broken: broken as RequestResponseBrokenRule | undefined }),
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
      invariants: [chargedAtMostOnce, saidSoOnlyIfCharged],
      hasSettled: ({ waiting }) => waiting.every((operation) => operation === null),
    };
  },
};
