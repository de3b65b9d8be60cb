import type { Random } from '#base/random.ts';
import type { RecordedEvent } from '#simulation/simulator/checkers/history.ts';
import type { RegisterOp, SequentialSpec } from '#simulation/simulator/checkers/specs.ts';

/**
 * Makes the operations of a random history: `ask` draws an operation without an answer, `answer` adds the answer that
 * the state gives, and `lie` adds a random answer.
 */
export interface OperationSource<State, Op> {
  readonly spec: SequentialSpec<State, Op>;
  readonly ask: (random: Random) => Op;
  readonly answer: (op: Op, state: State) => Op;
  readonly lie: (op: Op, random: Random) => Op;
}

const pick = <Value>(values: readonly Value[], random: Random): Value =>
  values[Math.floor(random() * values.length)] as Value;

export const registerSource = (
  values: number,
): OperationSource<string | number | boolean | null, RegisterOp> & {
  readonly spec: SequentialSpec<string | number | boolean | null, RegisterOp>;
} => {
  const any = (random: Random) => Math.floor(random() * values);
  return {
    spec: {
      init: null,
      step: (state, op) => {
        if (op.kind === 'write') return op.value;
        if (op.kind === 'read') return op.value === undefined || op.value === state ? state : undefined;
        if (op.succeeded === undefined) return state === op.from ? op.to : state;
        if (op.succeeded) return state === op.from ? op.to : undefined;
        return state === op.from ? undefined : state;
      },
    },
    ask: (random) =>
      pick<() => RegisterOp>(
        [
          () => ({ kind: 'read' }),
          () => ({ kind: 'write', value: any(random) }),
          () => ({ kind: 'cas', from: any(random), to: any(random) }),
        ],
        random,
      )(),
    answer: (op, state) =>
      op.kind === 'read' ? { ...op, value: state } : op.kind === 'cas' ? { ...op, succeeded: op.from === state } : op,
    lie: (op, random) =>
      op.kind === 'read'
        ? { ...op, value: any(random) }
        : op.kind === 'cas'
          ? { ...op, succeeded: random() < 0.5 }
          : op,
  };
};

type KeyValueOp =
  | { readonly kind: 'get'; readonly key: string; readonly value?: string | null }
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'append'; readonly key: string; readonly value: string };

/** Texts by key. A key is empty at first, and appending to an empty key works like a put. */
export const keyValueSource = (keys: number): OperationSource<Readonly<Record<string, string>>, KeyValueOp> => ({
  spec: {
    init: {},
    step: (state, op) => {
      const held = state[op.key];
      if (op.kind === 'get') return op.value === undefined || op.value === (held ?? null) ? state : undefined;
      return { ...state, [op.key]: op.kind === 'put' ? op.value : (held ?? '') + op.value };
    },
  },
  ask: (random) => {
    const key = `k${Math.floor(random() * keys)}`;
    const value = pick(['a', 'b', 'c'], random);
    return pick<KeyValueOp>(
      [
        { kind: 'get', key },
        { kind: 'put', key, value },
        { kind: 'append', key, value },
      ],
      random,
    );
  },
  answer: (op, state) => (op.kind === 'get' ? { ...op, value: state[op.key] ?? null } : op),
  lie: (op, random) => (op.kind === 'get' ? { ...op, value: pick([null, 'a', 'b', 'ab', 'ca'], random) } : op),
});

export interface HistoryOptions {
  readonly operations: number;
  readonly processes: number;
  /** The share of answers that are lies, from 0 to 1. */
  readonly lies: number;
  /** The share of operations that fail or whose outcome stays unknown, from 0 to 1. */
  readonly unknown: number;
}

/**
 * A log of clients that use one object. Each operation takes effect at some moment between its call and its return, so
 * the log is linearizable, unless an answer is a lie. An operation whose outcome is unknown takes effect later or
 * never.
 */
export function randomHistory<State, Op>(
  { spec, ask, answer, lie }: OperationSource<State, Op>,
  { operations, processes, lies, unknown }: HistoryOptions,
  random: Random,
): RecordedEvent<Op>[] {
  const events: RecordedEvent<Op>[] = [];
  let state = spec.init;
  let left = operations;
  const idle = Array.from({ length: processes }, (_, process) => process);
  let nextProcess = processes;
  const waiting: { readonly process: number; readonly op: Op }[] = [];
  const done: { readonly process: number; readonly op: Op }[] = [];
  const lost: Op[] = [];
  const take = <Value>(values: Value[]): Value => values.splice(Math.floor(random() * values.length), 1)[0] as Value;
  const effect = (op: Op): Op => {
    const answered = answer(op, state);
    state = spec.step(state, answered) as State;
    return answered;
  };
  while (left > 0 || waiting.length > 0 || done.length > 0) {
    const choice = random();
    if (choice < 0.34 && left > 0 && idle.length > 0) {
      const process = take(idle);
      const op = ask(random);
      left--;
      events.push({ process, kind: 'invoke', op });
      if (random() < unknown) {
        if (random() < 0.3) {
          events.push({ process, kind: 'fail', op });
          idle.push(process);
          continue;
        }
        if (random() < 0.7) events.push({ process, kind: 'info', op });
        if (random() < 0.5) lost.push(op);
        idle.push(nextProcess++);
      } else waiting.push({ process, op });
    } else if (choice < 0.67 && waiting.length > 0) {
      const { process, op } = take(waiting);
      done.push({ process, op: effect(op) });
    } else if (choice < 0.7 && lost.length > 0) effect(take(lost));
    else if (done.length > 0) {
      const { process, op } = take(done);
      events.push({ process, kind: 'ok', op: random() < lies ? lie(op, random) : op });
      idle.push(process);
    }
  }
  return events;
}
