import type { Random } from '#base/random.ts';
import type { RecordedEvent } from '#simulation/simulator/checkers/history.ts';
import type { RegisterOp, SequentialSpec } from '#simulation/simulator/checkers/specs.ts';

/**
 * Generates the operations of a random history. `ask` picks an operation that has no result yet, `answer` adds the
 * correct result for a state, and `lie` adds a random result.
 */
export interface OperationSource<State, Op> {
  readonly spec: SequentialSpec<State, Op>;
  readonly ask: (random: Random) => Op;
  readonly answer: (op: Op, state: State) => Op;
  readonly lie: (op: Op, random: Random) => Op;
}

const pick = <Value>(values: readonly Value[], random: Random): Value =>
  values[Math.floor(random() * values.length)] as Value;

/** A register with read, write and compare-and-set, whose values range from 0 to `valueCount - 1`. */
export const registerSource = (
  valueCount: number,
): OperationSource<string | number | boolean | null, RegisterOp> & {
  readonly spec: SequentialSpec<string | number | boolean | null, RegisterOp>;
} => {
  const randomValue = (random: Random) => Math.floor(random() * valueCount);
  return {
    spec: {
      init: null,
      step: (state, op) => {
        if (op.kind === 'write') return op.value;
        if (op.kind === 'read') return op.value === undefined || op.value === state ? state : undefined;
        // A compare-and-set whose result is unknown is valid in any state. Otherwise, its result has to match the
        // state.
        if (op.succeeded === undefined) return state === op.from ? op.to : state;
        if (op.succeeded) return state === op.from ? op.to : undefined;
        return state === op.from ? undefined : state;
      },
    },
    ask: (random) =>
      pick<() => RegisterOp>(
        [
          () => ({ kind: 'read' }),
          () => ({ kind: 'write', value: randomValue(random) }),
          () => ({ kind: 'cas', from: randomValue(random), to: randomValue(random) }),
        ],
        random,
      )(),
    answer: (op, state) =>
      op.kind === 'read' ? { ...op, value: state } : op.kind === 'cas' ? { ...op, succeeded: op.from === state } : op,
    lie: (op, random) =>
      op.kind === 'read'
        ? { ...op, value: randomValue(random) }
        : op.kind === 'cas'
          ? { ...op, succeeded: random() < 0.5 }
          : op,
  };
};

type KeyValueOp =
  | { readonly kind: 'get'; readonly key: string; readonly value?: string | null }
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'append'; readonly key: string; readonly value: string };

/** A key-value store of strings. Every key starts out empty, and appending to an empty key works like a put. */
export const keyValueSource = (keyCount: number): OperationSource<Readonly<Record<string, string>>, KeyValueOp> => ({
  spec: {
    init: {},
    step: (state, op) => {
      const storedValue = state[op.key];
      if (op.kind === 'get') return op.value === undefined || op.value === (storedValue ?? null) ? state : undefined;
      return { ...state, [op.key]: op.kind === 'put' ? op.value : (storedValue ?? '') + op.value };
    },
  },
  ask: (random) => {
    const key = `k${Math.floor(random() * keyCount)}`;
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
  /** The fraction of results that are replaced with a random one, from 0 to 1. */
  readonly lies: number;
  /** The fraction of operations that fail or whose outcome stays unknown, from 0 to 1. */
  readonly unknown: number;
}

/**
 * Generates a log of clients using one shared object. Each operation takes effect at some point between its call and
 * its return, so the log is linearizable unless a result has been replaced. An operation whose outcome is unknown takes
 * effect later or never.
 */
export function randomHistory<State, Op>(
  { spec, ask, answer, lie }: OperationSource<State, Op>,
  { operations, processes, lies, unknown }: HistoryOptions,
  random: Random,
): RecordedEvent<Op>[] {
  const events: RecordedEvent<Op>[] = [];
  let state = spec.init;
  let operationsLeft = operations;
  const idleProcesses = Array.from({ length: processes }, (_, process) => process);
  let nextProcess = processes;
  // An operation moves from `invokedOps` to `appliedOps` when it takes effect, and leaves that list when it returns.
  const invokedOps: { readonly process: number; readonly op: Op }[] = [];
  const appliedOps: { readonly process: number; readonly op: Op }[] = [];
  // Operations with an unknown outcome that can still take effect.
  const delayedOps: Op[] = [];
  const takeRandom = <Value>(values: Value[]): Value =>
    values.splice(Math.floor(random() * values.length), 1)[0] as Value;
  const applyOp = (op: Op): Op => {
    const answeredOp = answer(op, state);
    state = spec.step(state, answeredOp) as State;
    return answeredOp;
  };
  while (operationsLeft > 0 || invokedOps.length > 0 || appliedOps.length > 0) {
    // The roll picks the next action: invoke an operation, apply one, apply a delayed one, or return one. If that
    // action isn't possible, a later branch gets the turn.
    const roll = random();
    if (roll < 0.34 && operationsLeft > 0 && idleProcesses.length > 0) {
      const process = takeRandom(idleProcesses);
      const op = ask(random);
      operationsLeft--;
      events.push({ process, kind: 'invoke', op });
      if (random() < unknown) {
        // Of these operations, 30% fail outright. The rest have an unknown outcome, which may or may not be logged as
        // `info`.
        if (random() < 0.3) {
          events.push({ process, kind: 'fail', op });
          idleProcesses.push(process);
          continue;
        }
        if (random() < 0.7) events.push({ process, kind: 'info', op });
        if (random() < 0.5) delayedOps.push(op);
        // This process may still have an operation outstanding, so a new process replaces it.
        idleProcesses.push(nextProcess++);
      } else invokedOps.push({ process, op });
    } else if (roll < 0.67 && invokedOps.length > 0) {
      const { process, op } = takeRandom(invokedOps);
      appliedOps.push({ process, op: applyOp(op) });
    } else if (roll < 0.7 && delayedOps.length > 0) applyOp(takeRandom(delayedOps));
    else if (appliedOps.length > 0) {
      const { process, op } = takeRandom(appliedOps);
      events.push({ process, kind: 'ok', op: random() < lies ? lie(op, random) : op });
      idleProcesses.push(process);
    }
  }
  return events;
}
