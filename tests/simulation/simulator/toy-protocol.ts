/**
 * A toy protocol for tests: node 0 has a counter, and the other nodes add to it. It's small, but it uses every effect
 * and both durable and volatile state.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { Protocol } from '#simulation/simulator/protocol.ts';
import { noFaults, type RunConfig } from '#simulation/simulator/world.ts';

export type ToyMessage =
  | { readonly kind: 'add'; readonly operation: number; readonly amount: number }
  | { readonly kind: 'added'; readonly operation: number; readonly total: number };
export interface ToyDurable {
  readonly total: number;
  /** The response to each operation, so that a repeated `add` gets the same response and isn't counted again. */
  readonly answers: readonly { readonly operation: number; readonly total: number }[];
}
export interface ToyVolatile {
  /** The operation that the client is waiting for a response to, if any. */
  readonly open: { readonly operation: number; readonly amount: number } | null;
  /** The number of times the client has sent that operation, capped at 3. */
  readonly tries: number;
}
export type ToyProtocol = Protocol<ToyDurable, ToyVolatile, ToyMessage, 'retry', number, number>;

const SERVER = 0;

/** Returns the effects that send an `add` to the server and start the retry timer. */
const ask = (open: { readonly operation: number; readonly amount: number }) => [
  send(SERVER, { kind: 'add', ...open }),
  setTimer('retry', 20, 30),
];

/** With `broken: 'countsTwice'`, a repeated `add` is counted again. */
export function createToyProtocol({ broken }: { readonly broken?: 'countsTwice' } = {}): ToyProtocol {
  const idleState: ToyVolatile = { open: null, tries: 0 };
  return {
    name: 'Toy counter',
    newDisk: () => ({ total: 0, answers: [] }),
    boot: () => ({ volatile: idleState, effects: [] }),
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
          volatile: idleState,
          effects: [clearTimer('retry'), respond(message.operation, message.total)],
        };
      }
      const { operation, amount } = message;
      const previousAnswer =
        broken === 'countsTwice' ? undefined : durable.answers.find((answer) => answer.operation === operation);
      const answer = previousAnswer ?? { operation, total: durable.total + amount };
      const nextDurable = previousAnswer ? durable : { total: answer.total, answers: [...durable.answers, answer] };
      return { durable: nextDurable, volatile, effects: [send(from, { kind: 'added', ...answer })] };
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

/** Builds a configuration with the counter and its clients. By default, client n makes one request, which adds n. */
export function toyConfig(
  clientCount: number,
  overrides: Partial<RunConfig<ToyProtocol>> & { readonly broken?: 'countsTwice' } = {},
): RunConfig<ToyProtocol> {
  const { broken, ...configOverrides } = overrides;
  return {
    protocol: createToyProtocol(broken === undefined ? {} : { broken }),
    size: clientCount + 1,
    budget: noFaults,
    requests: [[], ...Array.from({ length: clientCount }, (_, clientIndex) => [clientIndex + 1])],
    comparesHistory: false,
    ...configOverrides,
  };
}
