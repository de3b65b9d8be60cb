/**
 * A shop that serves one customer at a time, while the others wait in a queue. Customers time out and retry. Each
 * request carries the time left until its deadline, so the shop can skip requests that have expired. The model leaves
 * out backoff between attempts, multiple servers and a limit on the queue's length.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface BusyServerOptions {
  /** How long the shop takes to process one request, in seconds. */
  readonly work: number;
  /** A customer's timeout for each attempt, in seconds. */
  readonly patience: number;
  /** How many times a customer retries before giving up. */
  readonly retries: number;
  readonly broken?: BusyServerBrokenRule | undefined;
}
export type BusyServerBrokenRule = 'ignoresDeadlines';

interface CallAttempt {
  /** The ID of the customer's request, which all its attempts share. */
  readonly operation: OperationId;
  /** Starts at 1. */
  readonly attempt: number;
}
/**
 * A request (`ask`) carries a duration rather than an absolute time, because two machines' clocks may differ. A
 * response (`answer`) only counts if it's for the attempt that the customer is still waiting on.
 */
type BusyServerMessage =
  | (CallAttempt & { readonly kind: 'ask'; readonly timeLeft: number })
  | (CallAttempt & { readonly kind: 'answer' });

/** A request that has reached the shop. `expires` is its deadline on the shop's clock. */
export interface BusyServerJob extends CallAttempt {
  readonly customer: NodeId;
  readonly expires: number;
}
export interface BusyServerVolatile {
  /** Customer only: the attempt that's waiting for a response. */
  readonly calling: CallAttempt | null;
  /** Shop only: the request being processed. `begun` is when work on it started, on the shop's clock. */
  readonly working: (BusyServerJob & { readonly begun: number }) | null;
  /** Shop only: the waiting requests, oldest first. */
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

/** Node 0 is the shop, and the others are customers. Sending the deadline with each request follows gRPC. */
export function busyServer({ work, patience, retries, broken }: BusyServerOptions): BusyServer {
  const ask = (volatile: BusyServerVolatile, calling: CallAttempt): Reaction => ({
    durable: null,
    volatile: { ...volatile, calling },
    effects: [send(busyShopNode, { kind: 'ask', ...calling, timeLeft: patience }), setTimer('patience', patience)],
  });

  const retryOrGiveUp = (volatile: BusyServerVolatile): Reaction => {
    const { calling } = volatile;
    if (calling === null) return { durable: null, volatile, effects: [] };
    return calling.attempt > retries
      ? { durable: null, volatile: { ...volatile, calling: null }, effects: [respond(calling.operation, 'gave up')] }
      : ask(volatile, { ...calling, attempt: calling.attempt + 1 });
  };

  /** Discards expired requests, unless `ignoresDeadlines` is set, and starts on the oldest remaining one, if any. */
  const workOnNext = (volatile: BusyServerVolatile, clock: number): Reaction => {
    const queue = volatile.queue.filter(({ expires }) => clock < expires || broken === 'ignoresDeadlines');
    const [nextJob, ...remainingJobs] = queue;
    return nextJob === undefined
      ? { durable: null, volatile: { ...volatile, working: null, queue }, effects: [] }
      : {
          durable: null,
          volatile: { ...volatile, working: { ...nextJob, begun: clock }, queue: remainingJobs },
          effects: [setTimer('work', work)],
        };
  };

  const finishJob = (volatile: BusyServerVolatile, clock: number): Reaction => {
    const { working } = volatile;
    if (working === null) return { durable: null, volatile, effects: [] };
    const { customer, operation, attempt } = working;
    const reaction = workOnNext(volatile, clock);
    return { ...reaction, effects: [send(customer, { kind: 'answer', operation, attempt }), ...reaction.effects] };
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
      const withJobQueued = { ...volatile, queue: [...volatile.queue, job] };
      return withJobQueued.working === null
        ? workOnNext(withJobQueued, clock)
        : { durable: null, volatile: withJobQueued, effects: [] };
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
      return event.timer === 'work' ? finishJob(volatile, clock) : retryOrGiveUp(volatile);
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
    return self === busyShopNode ? summariseShop(volatile) : summariseCustomer(volatile);
  },
  nodeNoun: (self) => (self === busyShopNode ? 'the shop' : undefined),
  node: (self) => (self === busyShopNode ? 'Shop' : customerName(self)),
};

const toJobCell = ({ customer, attempt }: BusyServerJob) => ({ text: customerName(customer), tag: `try ${attempt}` });

const summariseShop = ({ working, queue }: BusyServerVolatile): NodeSummary => ({
  facts: [{ name: 'works for', value: working ? customerName(working.customer) : 'nobody' }],
  row: { name: 'queue', cells: queue.map(toJobCell) },
});

const summariseCustomer = ({ calling }: BusyServerVolatile): NodeSummary =>
  calling ? { facts: [{ name: 'waits for try', value: `${calling.attempt}` }] } : {};
