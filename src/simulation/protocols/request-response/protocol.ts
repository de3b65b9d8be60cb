/**
 * A customer asks a shop to charge them, over a network that may lose the request or the answer. If no answer comes,
 * the customer asks again. The model leaves out deadlines that are passed along with a request and waits that grow with
 * each attempt.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface RequestResponseOptions {
  /** How often the client repeats a request before it gives up. */
  readonly retries: number;
  /** Whether the server charges and answers in two separate steps, so that it can crash or pause between them. */
  readonly answersLater?: boolean;
  /** After how many days the server deletes a key. With 0, it keeps keys for ever. */
  readonly keyDays?: number;
  /** Whether the server rejects a payment that is as old as a key that it has deleted. */
  readonly rejectsOld?: boolean;
  /** Whether the client may reload its page while it waits, and pay again. */
  readonly canReload?: boolean;
  /** Whether the key is derived from the order. Otherwise each page load makes up its own. */
  readonly hasKeyOfOrder?: boolean;
  readonly broken?: RequestResponseBrokenRule | undefined;
}
export type RequestResponseBrokenRule = 'noIdempotencyKey' | 'keyNotSavedWithWork';

/**
 * `operation` and `attempt` match an answer with its call. Only `key` tells the server that two calls are the same
 * payment.
 */
interface PayMessage {
  readonly kind: 'pay';
  readonly operation: OperationId;
  readonly attempt: number;
  readonly amount: number;
  readonly key: OperationId | null;
}
type RequestResponseMessage =
  | PayMessage
  | { readonly kind: 'paid' | 'tooOld'; readonly operation: OperationId; readonly attempt: number };
type RequestResponseTimer = 'retry' | 'finish' | 'cleanUp' | 'reload';

export interface RequestResponseDurable {
  /** At the server: every charge that it has made. */
  readonly charges: readonly { readonly operation: OperationId; readonly amount: number }[];
  /** At the server: the sorted keys of payments that it has already made. */
  readonly keys: readonly OperationId[];
  /** At a server that rejects old payments: the newest key that it has deleted. */
  readonly deleted?: number;
}
interface Call {
  readonly operation: OperationId;
  readonly attempt: number;
}
interface Payment extends Call {
  readonly amount: number;
  /** The key that a reloaded page has made up. If absent, the operation is the key. */
  readonly key?: number;
}
export interface RequestResponseVolatile {
  /** At the client: the call that it is waiting for. */
  readonly calling: Payment | null;
  /** At the server: calls that it has processed but not yet answered. */
  readonly unanswered: readonly (Call & { readonly client: NodeId; readonly key: OperationId | null })[];
}
export type RequestResponse = Protocol<
  RequestResponseDurable,
  RequestResponseVolatile,
  RequestResponseMessage,
  RequestResponseTimer,
  number,
  'charged' | 'unknown'
>;
type Reaction = ReturnType<RequestResponse['step']>;

export const serverNode: NodeId = 0;

/** The keys of reloaded pages are this far apart, so that they differ from those of the first few operations. */
const KEYS_APART = 10;

/**
 * Node 0 is the server, and the others are clients. A request is the amount to pay. Calls are delivered at least once,
 * but take effect only once, because the server saves an idempotency key in the same write as the charge (Saltzer, Reed
 * & Clark 1984; Stripe's Idempotency-Key).
 */
export function requestResponse(options: RequestResponseOptions): RequestResponse {
  const { retries, answersLater = false, keyDays = 0, rejectsOld, canReload, hasKeyOfOrder, broken } = options;
  const savesLater = broken === 'keyNotSavedWithWork';

  const call = (durable: RequestResponseDurable, volatile: RequestResponseVolatile, calling: Payment): Reaction => {
    const { operation, attempt, amount } = calling;
    const key = broken === 'noIdempotencyKey' ? null : (calling.key ?? operation);
    const reload = canReload ? [attempt > retries ? clearTimer('reload') : setTimer('reload', 20, 60)] : [];
    return {
      durable,
      volatile: { ...volatile, calling },
      effects: [send(serverNode, { kind: 'pay', operation, attempt, amount, key }), setTimer('retry', 30), ...reload],
    };
  };

  /** The first step of the server: it charges, unless it already knows the key. */
  const receivePay = (
    durable: RequestResponseDurable,
    volatile: RequestResponseVolatile,
    client: NodeId,
    { operation, attempt, amount, key }: PayMessage,
  ): Reaction => {
    if (key !== null && key <= (durable.deleted ?? -1)) {
      return { durable, volatile, effects: [send(client, { kind: 'tooOld', operation, attempt })] };
    }
    const isKnown =
      key !== null && (durable.keys.includes(key) || volatile.unanswered.some((served) => served.key === key));
    const durableAfter: RequestResponseDurable = {
      ...durable,
      charges: isKnown ? durable.charges : [...durable.charges, { operation, amount }],
      keys: isKnown || savesLater ? durable.keys : withKeys(durable.keys, [key]),
    };
    const volatileAfter = { ...volatile, unanswered: [...volatile.unanswered, { client, operation, attempt, key }] };
    return answersLater || savesLater
      ? { durable: durableAfter, volatile: volatileAfter, effects: [setTimer('finish', 1, 3)] }
      : finish(durableAfter, volatileAfter);
  };

  /** The second step of the server: it sends the answers. With `keyNotSavedWithWork`, it saves the keys only now. */
  const finish = (durable: RequestResponseDurable, volatile: RequestResponseVolatile): Reaction => {
    const keys = volatile.unanswered.map(({ key }) => key);
    return {
      durable: savesLater ? { ...durable, keys: withKeys(durable.keys, keys) } : durable,
      volatile: { ...volatile, unanswered: [] },
      effects: [
        ...volatile.unanswered.map(({ client, operation, attempt }) =>
          send(client, { kind: 'paid', operation, attempt }),
        ),
        ...(keyDays > 0 ? [setTimer('cleanUp', 200)] : []),
      ],
    };
  };

  const cleanUp = (durable: RequestResponseDurable, volatile: RequestResponseVolatile): Reaction => ({
    durable: { ...durable, keys: [], ...(rejectsOld && { deleted: Math.max(durable.deleted ?? -1, ...durable.keys) }) },
    volatile,
    effects: [],
  });

  const stopWaiting = [clearTimer('retry'), ...(canReload ? [clearTimer('reload')] : [])];

  const receiveAnswer = (
    durable: RequestResponseDurable,
    volatile: RequestResponseVolatile,
    { kind, operation }: RequestResponseMessage,
  ): Reaction =>
    volatile.calling?.operation === operation
      ? {
          durable,
          volatile: { ...volatile, calling: null },
          effects: [...stopWaiting, respond(operation, kind === 'paid' ? 'charged' : 'unknown')],
        }
      : { durable, volatile, effects: [] };

  const retry = (durable: RequestResponseDurable, volatile: RequestResponseVolatile): Reaction => {
    const { calling } = volatile;
    if (calling === null) return { durable, volatile, effects: [] };
    return calling.attempt > retries
      ? { durable, volatile: { ...volatile, calling: null }, effects: [respond(calling.operation, 'unknown')] }
      : call(durable, volatile, { ...calling, attempt: calling.attempt + 1 });
  };

  const reload = (durable: RequestResponseDurable, volatile: RequestResponseVolatile): Reaction => {
    const { calling } = volatile;
    if (calling === null || hasKeyOfOrder) return retry(durable, volatile);
    const key = calling.operation + KEYS_APART * calling.attempt;
    return retry(durable, { ...volatile, calling: { ...calling, key } });
  };

  return {
    name: 'Request and response',
    newDisk: () => ({ charges: [], keys: [] }),
    boot: () => ({ volatile: { calling: null, unanswered: [] }, effects: [] }),
    step: (durable, volatile, event) => {
      if (event.kind === 'request') {
        return call(durable, volatile, { operation: event.operation, attempt: 1, amount: event.request });
      }
      if (event.kind === 'timer') return { retry, finish, cleanUp, reload }[event.timer](durable, volatile);
      const { from, message } = event;
      return message.kind === 'pay'
        ? receivePay(durable, volatile, from, message)
        : receiveAnswer(durable, volatile, message);
    },
    labels: {
      message: (message) => {
        if (message.kind === 'pay') return `Pay(${message.amount}, try ${message.attempt})`;
        return message.kind === 'paid' ? 'Paid' : 'Too old';
      },
      describeMessage: (message) =>
        message.kind === 'pay'
          ? {
              brief: `pay ${message.amount}${message.attempt > 1 ? ' again' : ''}`,
              noun: `request to pay ${message.amount} (try ${message.attempt})`,
            }
          : {
              brief: answerWords[message.kind],
              noun: `answer “${answerWords[message.kind]}” to try ${message.attempt}`,
            },
      messageKind: createMessageKindLookup({ paid: 'answer', tooOld: 'refusal' }),
      messageOnBoard: (message) =>
        message.kind === 'pay'
          ? `pay ${message.amount}, try ${message.attempt}${message.key === null ? '' : `, key ${keysText([message.key])}`}`
          : `${answerWords[message.kind]}, try ${message.attempt}`,
      timer: (timer) =>
        ({ retry: 'retry timer', finish: 'timer to answer', cleanUp: 'clean-up timer', reload: 'reload timer' })[timer],
      timerSentence: (timer, node) =>
        ({
          retry: `${node}’s request times out`,
          finish: `${node} answers`,
          cleanUp: `${node} deletes its keys after ${keyDays === 1 ? 'a day' : `${keyDays} days`}`,
          reload: `${node} reloads the page and pays again`,
        })[timer],
      request: (amount) => `pay ${amount}`,
      requestSentence: (amount, node) => `${node} pays ${amount}`,
      response: (response) => (response === 'charged' ? 'charged' : 'cannot know'),
      role: (durable, { calling, unanswered }) => {
        if (calling) return `waits, try ${calling.attempt}`;
        if (unanswered.length > 0) return `charged ${totalCharged(durable)}, answer owed`;
        return durable.charges.length > 0 ? `charged ${totalCharged(durable)}` : null;
      },
      change: (before, after) => {
        const news = after.durable.charges.slice(before.durable.charges.length);
        return news.length === 0 ? null : `charged ${news.map(({ amount }) => amount).join(' and ')}`;
      },
      summary: (durable, volatile, self) =>
        self === serverNode ? serverSummary(durable, volatile, broken !== 'noIdempotencyKey') : clientSummary(volatile),
      nodeNoun: (self, size) => (size === 2 ? ['the shop', 'the customer'] : ['the shop'])[self],
      node: (self, size) => {
        if (self === serverNode) return 'Shop';
        return size === 2 ? 'Customer' : `Customer ${self}`;
      },
    },
  };
}

function withKeys(keys: readonly OperationId[], added: readonly (OperationId | null)[]): readonly OperationId[] {
  return [...new Set([...keys, ...added.filter((key) => key !== null)])].sort((one, other) => one - other);
}

export const totalCharged = ({ charges }: RequestResponseDurable): number =>
  charges.reduce((sum, { amount }) => sum + amount, 0);

const answerWords = { paid: 'charged', tooOld: 'too old' } as const;
const keysText = (keys: readonly number[]): string => keys.map((key) => `k${key + 1}`).join(', ') || 'none';

function serverSummary(
  { charges, keys, deleted }: RequestResponseDurable,
  memory: RequestResponseVolatile | null,
  hasKeys: boolean,
): NodeSummary {
  const unanswered = memory?.unanswered ?? [];
  const unsaved = withKeys(
    [],
    unanswered.map(({ key }) => key),
  ).filter((key) => !keys.includes(key));
  const tries = unanswered.map(({ attempt }) => attempt).toSorted((one, other) => one - other);
  const facts: NodeFact[] = [];
  // Before the first charge, there is nothing that a key could protect.
  if (hasKeys && charges.length > 0) facts.push({ name: 'saved keys', value: keysText(keys), isOnDisk: true });
  if (deleted !== undefined) facts.push({ name: 'rejects up to', value: keysText([deleted]), isOnDisk: true });
  if (unsaved.length > 0) facts.push({ name: 'knows key', value: keysText(unsaved) });
  if (tries.length > 0) facts.push({ name: 'to answer', value: `try ${tries.slice(-3).join(', ')}` });
  return {
    facts,
    row: { name: 'charges', cells: charges.map(({ amount }) => ({ text: `${amount}` })), isOnDisk: true },
  };
}

const clientSummary = (client: RequestResponseVolatile | null): NodeSummary =>
  client?.calling ? { facts: [{ name: 'wants to pay', value: `${client.calling.amount}` }] } : {};
