import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { Protocol } from '#simulation/simulator/protocol.ts';
import { noFaults, type RunConfig } from '#simulation/simulator/world.ts';

/** A counter on node 0 that the other nodes add to. It is small, but uses every effect and both kinds of state. */
export type ToyMessage =
  | { readonly kind: 'add'; readonly operation: number; readonly amount: number }
  | { readonly kind: 'added'; readonly operation: number; readonly total: number };
export interface ToyDurable {
  readonly total: number;
  /** The answer to each operation, so that a repeated `add` gets the same answer and does not count again. */
  readonly answers: readonly { readonly operation: number; readonly total: number }[];
}
export interface ToyVolatile {
  readonly open: { readonly operation: number; readonly amount: number } | null;
  readonly tries: number;
}
export type ToyProtocol = Protocol<ToyDurable, ToyVolatile, ToyMessage, 'retry', number, number>;

const SERVER = 0;

const ask = (open: { readonly operation: number; readonly amount: number }) => [
  send(SERVER, { kind: 'add', ...open }),
  setTimer('retry', 20, 30),
];

/** With `broken: 'countsTwice'`, a repeated `add` counts again. */
export function createToyProtocol({ broken }: { readonly broken?: 'countsTwice' } = {}): ToyProtocol {
  const memory: ToyVolatile = { open: null, tries: 0 };
  return {
    name: 'Toy counter',
    newDisk: () => ({ total: 0, answers: [] }),
    boot: () => ({ volatile: memory, effects: [] }),
    step: (durable, volatile, event) => {
      if (event.kind === 'request') {
        const open = { operation: event.operation, amount: event.request };
        return { durable, volatile: { open, tries: 1 }, effects: ask(open) };
      }
      if (event.kind === 'timer') {
        if (volatile.open === null) return { durable, volatile, effects: [] };
        const { open, tries } = volatile;
        return { durable, volatile: { open, tries: Math.min(3, tries + 1) }, effects: ask(open) };
      }
      const { from, message } = event;
      if (message.kind === 'added') {
        if (volatile.open?.operation !== message.operation) return { durable, volatile, effects: [] };
        return {
          durable,
          volatile: memory,
          effects: [clearTimer('retry'), respond(message.operation, message.total)],
        };
      }
      const { operation, amount } = message;
      const known =
        broken === 'countsTwice' ? undefined : durable.answers.find((answer) => answer.operation === operation);
      const answer = known ?? { operation, total: durable.total + amount };
      const after = known ? durable : { total: answer.total, answers: [...durable.answers, answer] };
      return { durable: after, volatile, effects: [send(from, { kind: 'added', ...answer })] };
    },
    labels: {
      message: (message) => (message.kind === 'add' ? `Add(${message.amount})` : `Added(total ${message.total})`),
      describeMessage: (message) =>
        message.kind === 'add'
          ? { brief: `add ${message.amount}`, noun: `request to add ${message.amount}` }
          : { brief: `total ${message.total}`, noun: `answer “total ${message.total}”` },
      timer: () => 'retry timer',
      request: (amount) => `add ${amount}`,
      requestSentence: (amount, node) => `${node} adds ${amount}`,
      response: (total) => `the total is ${total}`,
      role: (_, volatile) => (volatile.open ? `waits, try ${volatile.tries}` : null),
      summary: ({ total }, volatile) => ({
        facts: [
          { name: 'total', value: `${total}`, isOnDisk: true },
          ...(volatile?.open ? [{ name: 'tries', value: `${volatile.tries}` }] : []),
        ],
      }),
      change: (before, after) => (before.durable.total === after.durable.total ? null : `total ${after.durable.total}`),
      node: (self) => (self === SERVER ? 'Counter' : `Client ${self}`),
    },
  };
}

/** The counter and its clients. Each client adds once. */
export function toyConfig(
  clients: number,
  changes: Partial<RunConfig<ToyProtocol>> & { readonly broken?: 'countsTwice' } = {},
): RunConfig<ToyProtocol> {
  const { broken, ...rest } = changes;
  return {
    protocol: createToyProtocol(broken === undefined ? {} : { broken }),
    size: clients + 1,
    budget: noFaults,
    requests: [[], ...Array.from({ length: clients }, (_, client) => [client + 1])],
    comparesHistory: false,
    ...rest,
  };
}
