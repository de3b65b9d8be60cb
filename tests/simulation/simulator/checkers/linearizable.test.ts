import { expect, it } from 'vitest';
import { createRandom } from '#base/random.ts';
import {
  type RecordedOperation,
  toRecordedOperations,
  type RecordedEvent,
} from '#simulation/simulator/checkers/history.ts';
import { type LinearizabilityResult, linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import { register, type RegisterOp, type SequentialSpec } from '#simulation/simulator/checkers/specs.ts';
import { naiveLinearizable } from './naive-linearizable.ts';
import { keyValueSource, randomHistory, registerSource, type OperationSource } from './random-history.ts';

const read = (value?: number | null): RegisterOp => (value === undefined ? { kind: 'read' } : { kind: 'read', value });
const write = (value: number): RegisterOp => ({ kind: 'write', value });
const event = (
  process: number,
  kind: RecordedEvent<RegisterOp>['kind'],
  op: RegisterOp,
): RecordedEvent<RegisterOp> => ({ process, kind, op });

it('a read that begins after a write has returned must see that write', () => {
  const log = [
    event(0, 'invoke', write(1)),
    event(0, 'ok', write(1)),
    event(1, 'invoke', read()),
    event(1, 'ok', read(null)),
  ];
  const result = linearizable(register, log);
  expect(result).toMatchObject({
    kind: 'violation',
    prefix: [{ op: write(1) }],
    state: 1,
    cannotPlace: { process: 1, op: read(null), invokedAt: 2, returnedAt: 3 },
  });
});

it('a write that timed out may still happen much later, but only once, or never', () => {
  const lost = [event(0, 'invoke', write(1)), event(0, 'info', write(1))];
  const reads = (...values: (number | null)[]) =>
    values.flatMap((value) => [event(1, 'invoke', read()), event(1, 'ok', read(value))]);
  expect(linearizable(register, [...lost, ...reads(null, null)])).toMatchObject({
    kind: 'linearizable',
    order: [{ process: 1 }, { process: 1 }],
  });
  expect(linearizable(register, [...lost, ...reads(null, 1)])).toMatchObject({
    kind: 'linearizable',
    order: [{ process: 1 }, { process: 0 }, { process: 1 }],
  });
  expect(linearizable(register, [...lost, ...reads(1, null)]).kind).toBe('violation');
});

it('an operation that failed did not happen', () => {
  const log = [
    event(0, 'invoke', write(1)),
    event(0, 'fail', write(1)),
    event(1, 'invoke', read()),
    event(1, 'ok', read(1)),
  ];
  expect(linearizable(register, log).kind).toBe('violation');
});

it('the checker gives up at its limit and says so', () => {
  const log = Array.from({ length: 12 }, (_, process) => event(process, 'invoke', write(process)));
  const ends = Array.from({ length: 12 }, (_, process) => event(process, 'ok', write(process)));
  const stale = [event(0, 'invoke', read()), event(0, 'ok', read(99))];
  expect(linearizable(register, [...log, ...ends, ...stale], 1_000).kind).toBe('unknown');
  expect(linearizable(register, [...log, ...ends, ...stale])).toMatchObject({
    kind: 'violation',
    cannotPlace: { op: read(99) },
  });
});

const HISTORIES = 4_000;

function check<State, Op, Own>(source: OperationSource<State, Op>, spec: SequentialSpec<Own, Op>, seed: number): void {
  const random = createRandom(seed);
  const count = { linearizable: 0, violation: 0, unknown: 0 };
  for (let run = 0; run < HISTORIES; run++) {
    const log = randomHistory(
      source,
      { operations: 2 + Math.floor(random() * 6), processes: 3, lies: 0.25, unknown: 0.3 },
      random,
    );
    const result = linearizable(spec, log);
    count[result.kind]++;
    if (!isRight(source.spec, log, result)) expect.fail(JSON.stringify({ result, log }));
  }
  expect(count.linearizable).toBeGreaterThan(HISTORIES / 5);
  expect(count.violation).toBeGreaterThan(HISTORIES / 10);
}

function isRight<State, Op>(
  spec: SequentialSpec<State, Op>,
  log: readonly RecordedEvent<Op>[],
  result: LinearizabilityResult<unknown, Op>,
): boolean {
  if (result.kind === 'unknown') return false;
  if (result.kind === 'linearizable') {
    const returned = (operations: readonly RecordedOperation<Op>[]) =>
      operations.filter(({ returnedAt }) => returnedAt !== null).length;
    return (
      naiveLinearizable(spec, toRecordedOperations(log)) &&
      isOrder(spec, result.order) &&
      returned(result.order) === returned(toRecordedOperations(log))
    );
  }
  // The operations that returned before `cannotPlace` can be put in order, but together with it they cannot.
  const end = result.cannotPlace.returnedAt ?? 0;
  return (
    !naiveLinearizable(spec, operationsUpTo(log, end)) &&
    naiveLinearizable(spec, operationsUpTo(log, end - 1)) &&
    isOrder(spec, result.prefix)
  );
}

/** The operations that were invoked by `end`. Those that had not returned by then may or may not have happened. */
const operationsUpTo = <Op>(log: readonly RecordedEvent<Op>[], end: number): RecordedOperation<Op>[] =>
  toRecordedOperations(log).flatMap((operation) => {
    if (operation.invokedAt > end) return [];
    return [(operation.returnedAt ?? Infinity) > end ? { ...operation, returnedAt: null } : operation];
  });

/** Whether an order respects real time and gives these answers when the operations run one after the other. */
function isOrder<State, Op>(spec: SequentialSpec<State, Op>, order: readonly RecordedOperation<Op>[]): boolean {
  let state: State | undefined = spec.init;
  let latestInvocation = -1;
  for (const { op, invokedAt, returnedAt } of order) {
    if ((returnedAt ?? Infinity) < latestInvocation) return false;
    latestInvocation = Math.max(latestInvocation, invokedAt);
    state = spec.step(state as State, op);
    if (state === undefined) return false;
  }
  return true;
}

it(`the checker gives the same answer as trying every order on ${HISTORIES} random logs of a register with compare-and-set`, () =>
  check(registerSource(3), register, 1));

it(`the checker gives the same answer as trying every order on ${HISTORIES} random logs of a key-value store`, () =>
  check(keyValueSource(2), keyValueSource(2).spec, 2));

it('the checker can decide logs of two thousand operations by six clients', () => {
  const verdictOn = (lies: number, seed: number) => {
    const shape = { operations: 2_000, processes: 6, lies, unknown: 0.02 };
    return linearizable(register, randomHistory(registerSource(5), shape, createRandom(seed))).kind;
  };
  expect(verdictOn(0, 3)).toBe('linearizable');
  expect(verdictOn(0.01, 4)).toBe('violation');
});
