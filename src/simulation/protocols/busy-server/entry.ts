import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { busyServer, busyShopNode, customerName, type BusyServer, type BusyServerBrokenRule } from './protocol.ts';

const noWorkAfterDeadline: Invariant<World<BusyServer>> = {
  name: 'No work for those who have left',
  violation: ({ nodes }) => {
    const working = nodes[busyShopNode]?.volatile?.working;
    return working && working.begun >= working.expires
      ? `the shop began to work for ${customerName(working.customer)}, who had already stopped waiting`
      : null;
  },
};

const countResponses = ({ history }: World<BusyServer>, outcome: 'served' | 'gave up'): number =>
  history.filter((event) => event.kind === 'returned' && event.response === outcome).length;

const defaultOptions = { work: 4, patience: 7, retries: 2 };

export const busyServerEntry: CatalogEntry<BusyServer> = {
  id: 'busy-server',
  name: 'Busy server',
  source: 'gRPC documentation, Deadlines',
  brokenRules: { ignoresDeadlines: 'The shop works on every request, however long ago it came.' },
  options: defaultOptions,
  optionFields: {
    work: { label: 'Seconds of work for a request' },
    patience: { label: 'Seconds that a customer waits' },
    retries: { label: 'Retries of a customer' },
  },
  observations: {
    customersServed: (world) => countResponses(world, 'served'),
    customersWhoGaveUp: (world) => countResponses(world, 'gave up'),
    requestsWaiting: ({ nodes }) => nodes[busyShopNode]?.volatile?.queue.length ?? 0,
  },
  sizes: [3, 4],
  sizeLabel: 'Shop and customers',
  timeUnit: 's',
  example: (broken, size = 3, overrides) => {
    const options = { ...defaultOptions, ...overrides };
    // Node 0 is the shop, so the customers start at 1.
    const customers = Array.from({ length: size - 1 }, (_, index) => index + 1);
    return {
      config: {
        protocol: busyServer({ ...options, broken: broken as BusyServerBrokenRule | undefined }),
        size,
        budget: { ...noFaults, ticks: options.patience, fires: 2 },
        requests: [[], ...customers.map(() => ['the sale'])],
        sheltered: customers,
        comparesHistory: false,
      },
      within: ({ nodes, network, requestsMade }) => {
        const haveAllSentRequests = customers.every((customer) => requestsMade[customer] === 1);
        const hasTimePassed = nodes.some(({ clock }) => clock > 0);
        // Only the shop reads its clock, so there's no need to explore ticks of the customers' clocks.
        const areCustomerClocksZero = customers.every((customer) => nodes[customer]?.clock === 0);
        return (
          areCustomerClocksZero &&
          (!hasTimePassed || (haveAllSentRequests && !network.some(({ message }) => message.kind === 'ask')))
        );
      },
      bounds: ['all requests arrive before the first second has passed'],
      timed: {
        link: { latency: [0.1, 0.3], loss: 0, duplication: 0 },
        thinkTime: [0, 0.5],
        clockRates: Array.from({ length: size }, () => 1),
      },
      invariants: [noWorkAfterDeadline],
      hasSettled: ({ requestsMade, waiting }) =>
        customers.every((customer) => requestsMade[customer] === 1) && waiting.every((operation) => operation === null),
    };
  },
};
