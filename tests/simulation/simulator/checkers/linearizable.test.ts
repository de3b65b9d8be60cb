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

it('a write that timed out may take effect much later or never, but at most once', () => {
  // An `info` event means that the operation's outcome is unknown.
  const timedOutWrite = [event(0, 'invoke', write(1)), event(0, 'info', write(1))];
  const reads = (...values: (number | null)[]) =>
    values.flatMap((value) => [event(1, 'invoke', read()), event(1, 'ok', read(value))]);
  expect(linearizable(register, [...timedOutWrite, ...reads(null, null)])).toMatchObject({
    kind: 'linearizable',
    order: [{ process: 1 }, { process: 1 }],
  });
  expect(linearizable(register, [...timedOutWrite, ...reads(null, 1)])).toMatchObject({
    kind: 'linearizable',
    order: [{ process: 1 }, { process: 0 }, { process: 1 }],
  });
  expect(linearizable(register, [...timedOutWrite, ...reads(1, null)]).kind).toBe('violation');
});

it('an operation that failed has no effect', () => {
  const log = [
    event(0, 'invoke', write(1)),
    event(0, 'fail', write(1)),
    event(1, 'invoke', read()),
    event(1, 'ok', read(1)),
  ];
  expect(linearizable(register, log).kind).toBe('violation');
});

it('the checker gives up at its limit and says so', () => {
  const invocations = Array.from({ length: 12 }, (_, process) => event(process, 'invoke', write(process)));
  const completions = Array.from({ length: 12 }, (_, process) => event(process, 'ok', write(process)));
  const impossibleRead = [event(0, 'invoke', read()), event(0, 'ok', read(99))];
  expect(linearizable(register, [...invocations, ...completions, ...impossibleRead], 1_000).kind).toBe('unknown');
  expect(linearizable(register, [...invocations, ...completions, ...impossibleRead])).toMatchObject({
    kind: 'violation',
    cannotPlace: { op: read(99) },
  });
});

const HISTORY_COUNT = 4_000;

function expectAgreementWithBruteForce<State, Op, SpecState>(
  source: OperationSource<State, Op>,
  spec: SequentialSpec<SpecState, Op>,
  seed: number,
): void {
  const random = createRandom(seed);
  const verdictCounts = { linearizable: 0, violation: 0, unknown: 0 };
  for (let run = 0; run < HISTORY_COUNT; run++) {
    const log = randomHistory(
      source,
      { operations: 2 + Math.floor(random() * 6), processes: 3, lies: 0.25, unknown: 0.3 },
      random,
    );
    const result = linearizable(spec, log);
    verdictCounts[result.kind]++;
    if (!isCorrectResult(source.spec, log, result)) expect.fail(JSON.stringify({ result, log }));
  }
  // Make sure that both verdicts are common, so that the comparison means something.
  expect(verdictCounts.linearizable).toBeGreaterThan(HISTORY_COUNT / 5);
  expect(verdictCounts.violation).toBeGreaterThan(HISTORY_COUNT / 10);
}

/** Whether the brute-force checker confirms the verdict, and the order or prefix that comes with it is valid. */
function isCorrectResult<State, Op>(
  spec: SequentialSpec<State, Op>,
  log: readonly RecordedEvent<Op>[],
  result: LinearizabilityResult<unknown, Op>,
): boolean {
  if (result.kind === 'unknown') return false;
  if (result.kind === 'linearizable') {
    const countReturned = (operations: readonly RecordedOperation<Op>[]) =>
      operations.filter(({ returnedAt }) => returnedAt !== null).length;
    return (
      naiveLinearizable(spec, toRecordedOperations(log)) &&
      isValidOrder(spec, result.order) &&
      countReturned(result.order) === countReturned(toRecordedOperations(log))
    );
  }
  // The operations that returned before `cannotPlace` are linearizable, but they aren't once it's included.
  const end = result.cannotPlace.returnedAt ?? 0;
  return (
    !naiveLinearizable(spec, listOperationsUpTo(log, end)) &&
    naiveLinearizable(spec, listOperationsUpTo(log, end - 1)) &&
    isValidOrder(spec, result.prefix)
  );
}

/**
 * Returns the operations invoked by index `end`. Those that hadn't returned by then may or may not have taken effect.
 */
const listOperationsUpTo = <Op>(log: readonly RecordedEvent<Op>[], end: number): RecordedOperation<Op>[] =>
  toRecordedOperations(log).flatMap((operation) => {
    if (operation.invokedAt > end) return [];
    return [(operation.returnedAt ?? Infinity) > end ? { ...operation, returnedAt: null } : operation];
  });

/** Whether the order respects real time, and running its operations one by one gives their recorded results. */
function isValidOrder<State, Op>(spec: SequentialSpec<State, Op>, order: readonly RecordedOperation<Op>[]): boolean {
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

it(`the checker gives the same answer as trying every order on ${HISTORY_COUNT} random logs of a register with compare-and-set`, () =>
  expectAgreementWithBruteForce(registerSource(3), register, 1));

it(`the checker gives the same answer as trying every order on ${HISTORY_COUNT} random logs of a key-value store`, () =>
  expectAgreementWithBruteForce(keyValueSource(2), keyValueSource(2).spec, 2));

it('the checker can handle logs of two thousand operations from six clients', () => {
  const checkRandomHistory = (lies: number, seed: number) => {
    const options = { operations: 2_000, processes: 6, lies, unknown: 0.02 };
    return linearizable(register, randomHistory(registerSource(5), options, createRandom(seed))).kind;
  };
  expect(checkRandomHistory(0, 3)).toBe('linearizable');
  expect(checkRandomHistory(0.01, 4)).toBe('violation');
});
