/**
 * A shop that serves one customer at a time, while the others wait in a queue. Customers only wait for so long, and then
 * ask again. Each request says how much time its customer has left, so the shop can skip those who have given up. The
 * model leaves out waits between attempts, several servers, and a limit on the length of the queue.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface BusyServerOptions {
  /** How long the shop works for one request, in seconds. */
  readonly work: number;
  /** How many seconds a customer waits for an answer. */
  readonly patience: number;
  /** How often a customer asks again before giving up for good. */
  readonly retries: number;
  readonly broken?: BusyServerBrokenRule | undefined;
}
export type BusyServerBrokenRule = 'ignoresDeadlines';

interface Call {
  readonly operation: OperationId;
  readonly attempt: number;
}
/**
 * A request carries a duration and not a time of day, because the clocks of two machines may differ. An answer counts
 * only for the attempt that the customer is still waiting for.
 */
type BusyServerMessage =
  | (Call & { readonly kind: 'ask'; readonly timeLeft: number })
  | (Call & { readonly kind: 'answer' });

/** A request at the shop. `expires` is a time on the shop's own clock. */
export interface BusyServerJob extends Call {
  readonly customer: NodeId;
  readonly expires: number;
}
export interface BusyServerVolatile {
  /** At a customer: the attempt that they are waiting for. */
  readonly calling: Call | null;
  /** At the shop: the request that it works on, and when it began, by its own clock. */
  readonly working: (BusyServerJob & { readonly begun: number }) | null;
  /** At the shop: the requests that wait, the oldest first. */
  readonly queue: readonly BusyServerJob[];
}
export type BusyServer = Protocol<
  null,
  BusyServerVolatile,
  BusyServerMessage,
  'patience' | 'work',
  string,
  'served' | 'gave up'
>;
type Reaction = ReturnType<BusyServer['step']>;

export const busyShopNode: NodeId = 0;

/** Node 0 is the shop, and the others are customers. Deadlines that travel with a request are those of gRPC. */
export function busyServer({ work, patience, retries, broken }: BusyServerOptions): BusyServer {
  const ask = (volatile: BusyServerVolatile, calling: Call): Reaction => ({
    durable: null,
    volatile: { ...volatile, calling },
    effects: [send(busyShopNode, { kind: 'ask', ...calling, timeLeft: patience }), setTimer('patience', patience)],
  });

  const giveUp = (volatile: BusyServerVolatile): Reaction => {
    const { calling } = volatile;
    if (calling === null) return { durable: null, volatile, effects: [] };
    return calling.attempt > retries
      ? { durable: null, volatile: { ...volatile, calling: null }, effects: [respond(calling.operation, 'gave up')] }
      : ask(volatile, { ...calling, attempt: calling.attempt + 1 });
  };

  /** Takes the oldest request, unless its customer has already given up. */
  const workOnNext = (volatile: BusyServerVolatile, clock: number): Reaction => {
    const queue = volatile.queue.filter(({ expires }) => clock < expires || broken === 'ignoresDeadlines');
    const [next, ...rest] = queue;
    return next === undefined
      ? { durable: null, volatile: { ...volatile, working: null, queue }, effects: [] }
      : {
          durable: null,
          volatile: { ...volatile, working: { ...next, begun: clock }, queue: rest },
          effects: [setTimer('work', work)],
        };
  };

  const finish = (volatile: BusyServerVolatile, clock: number): Reaction => {
    const { working } = volatile;
    if (working === null) return { durable: null, volatile, effects: [] };
    const { customer, operation, attempt } = working;
    const next = workOnNext(volatile, clock);
    return { ...next, effects: [send(customer, { kind: 'answer', operation, attempt }), ...next.effects] };
  };

  const receive = (
    volatile: BusyServerVolatile,
    customer: NodeId,
    message: BusyServerMessage,
    clock: number,
  ): Reaction => {
    const { operation, attempt } = message;
    if (message.kind === 'ask') {
      const job = { customer, operation, attempt, expires: clock + message.timeLeft };
      const waiting = { ...volatile, queue: [...volatile.queue, job] };
      return waiting.working === null ? workOnNext(waiting, clock) : { durable: null, volatile: waiting, effects: [] };
    }
    const { calling } = volatile;
    return calling?.operation === operation && calling.attempt === attempt
      ? {
          durable: null,
          volatile: { ...volatile, calling: null },
          effects: [clearTimer('patience'), respond(operation, 'served')],
        }
      : { durable: null, volatile, effects: [] };
  };

  return {
    name: 'Busy server',
    newDisk: () => null,
    boot: () => ({ volatile: { calling: null, working: null, queue: [] }, effects: [] }),
    step: (_, volatile, event, { clock }) => {
      if (event.kind === 'request') return ask(volatile, { operation: event.operation, attempt: 1 });
      if (event.kind === 'message') return receive(volatile, event.from, event.message, clock);
      return event.timer === 'work' ? finish(volatile, clock) : giveUp(volatile);
    },
    labels,
  };
}

export const customerName = (self: NodeId): string => ['Ann', 'Ben', 'Cleo'][self - 1] ?? `Customer ${self}`;

const labels: BusyServer['labels'] = {
  message: ({ kind, attempt }) => `${kind === 'ask' ? 'Ask' : 'Answer'}(try ${attempt})`,
  describeMessage: ({ kind, attempt }) => ({
    brief: kind === 'ask' ? `try ${attempt}` : 'answer',
    noun: kind === 'ask' ? `request (try ${attempt})` : `answer to try ${attempt}`,
  }),
  timer: (timer) => `${timer} timer`,
  timerSentence: (timer, node) => `${node} ${timer === 'work' ? 'finishes its work' : 'stops waiting'}`,
  request: (page) => `open ${page}`,
  requestSentence: (page, node) => `${node} opens ${page}`,
  response: (response) => response,
  role: (_, { working }) => (working ? `for ${customerName(working.customer)}, try ${working.attempt}` : null),
  summary: (_, volatile, self) => {
    if (volatile === null) return {};
    return self === busyShopNode ? serverSummary(volatile) : customerSummary(volatile);
  },
  nodeNoun: (self) => (self === busyShopNode ? 'the shop' : undefined),
  node: (self) => (self === busyShopNode ? 'Shop' : customerName(self)),
};

const jobCell = ({ customer, attempt }: BusyServerJob) => ({ text: customerName(customer), tag: `try ${attempt}` });

const serverSummary = ({ working, queue }: BusyServerVolatile): NodeSummary => ({
  facts: [{ name: 'works for', value: working ? customerName(working.customer) : 'nobody' }],
  row: { name: 'queue', cells: queue.map(jobCell) },
});

const customerSummary = ({ calling }: BusyServerVolatile): NodeSummary =>
  calling ? { facts: [{ name: 'waits for try', value: `${calling.attempt}` }] } : {};
