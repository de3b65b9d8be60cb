/** What the clients of a replicated register request and are told, and what their history shows. */
import {
  toRecordedEvents,
  toRecordedOperations,
  type RecordedOperation,
  type RecordedEvent,
} from '#simulation/simulator/checkers/history.ts';
import { linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import { register, type RegisterOp } from '#simulation/simulator/checkers/specs.ts';
import type { Protocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

export type RegisterRequest = { readonly kind: 'read' } | { readonly kind: 'write'; readonly value: string };
/** After `refused`, the client has no result, and the operation may still take effect. */
export type RegisterResponse =
  | { readonly kind: 'read'; readonly value: string | null }
  | { readonly kind: 'written' }
  | { readonly kind: 'refused' };
export const describeRegisterRequest = (request: RegisterRequest, client: string): string =>
  request.kind === 'read' ? `${client} reads the value` : `${client} writes ${request.value}`;

// oxlint-disable-next-line typescript/no-explicit-any -- any states and messages, as long as clients speak of a register
export type RegisterProtocol = Protocol<any, any, any, any, RegisterRequest, RegisterResponse>;
type History = Pick<World<RegisterProtocol>, 'history'>;

/** The log of a register's clients, for the checkers. */
export const toRegisterEvents = (world: History): RecordedEvent<RegisterOp>[] =>
  toRecordedEvents<RegisterProtocol, RegisterOp>(
    world,
    (request) => request,
    (request, response) => {
      if (response.kind === 'refused') return { kind: 'info', op: request };
      return { kind: 'ok', op: response.kind === 'read' ? response : request };
    },
  );

const knownViolations = new WeakMap<object, string | null>();

/**
 * Says why no order of the operations explains what the clients saw, or `null` if there is such an order. Many worlds
 * share a history, so the result is remembered for each history.
 */
export function findLinearizabilityViolation({ history }: History): string | null {
  const known = knownViolations.get(history);
  if (known !== undefined) return known;
  const result = linearizable(register, toRegisterEvents({ history }));
  const violation = result.kind === 'violation' ? contradictionIn(result.operations, result.cannotPlace) : null;
  knownViolations.set(history, violation);
  return violation;
}

/** Names the answer that is out of date, and what the clients had been told before it. */
function contradictionIn(operations: readonly RegisterOperation[], cannotPlace: RegisterOperation): string {
  const reads = readsOf(operations);
  for (const read of reads) {
    const returned = `a read returned ${valueOf(read)}`;
    const missed = operations.findLast(
      (write) => write.op.kind === 'write' && isBefore(write, read) && isOlder(operations, read, write),
    );
    if (missed) return `${returned}, although the write of ${valueOf(missed)} had finished before the read began`;
    const earlier = reads.findLast(
      (other) => isBefore(other, read) && valueOf(other) !== valueOf(read) && replaces(operations, other, read),
    );
    if (earlier) return `${returned}, although an earlier read had already returned ${valueOf(earlier)}`;
  }
  return `no order of the reads and writes explains ${describeRegisterOperation(cannotPlace)}`;
}

/** Whether the value that `newer` has read had certainly replaced the value of `read` by then. */
function replaces(
  operations: readonly RegisterOperation[],
  newer: RegisterOperation,
  read: RegisterOperation,
): boolean {
  const write = writeOf(operations, newer);
  return write !== undefined && (isOlder(operations, read, write) || isOlder(operations, read, newer));
}

const valueOf = ({ op }: RegisterOperation): string => String(('value' in op ? op.value : null) ?? 'nothing');

export function describeRegisterOperation(operation: RecordedOperation<RegisterOp>): string {
  if (operation.op.kind === 'read') return `the read that returned ${valueOf(operation)}`;
  if (operation.op.kind === 'write') return `the write of ${valueOf(operation)}`;
  return 'the exchange';
}

type RegisterOperation = RecordedOperation<RegisterOp>;
const isBefore = (one: RegisterOperation, other: RegisterOperation): boolean =>
  one.returnedAt !== null && one.returnedAt < other.invokedAt;

/**
 * Reads that returned a value older than a write that was acknowledged before they began. All written values must be
 * different.
 */
export function findStaleReads(world: History): readonly RegisterOperation[] {
  const operations = toRecordedOperations(toRegisterEvents(world));
  return readsOf(operations).filter((read) =>
    operations.some((write) => write.op.kind === 'write' && isBefore(write, read) && isOlder(operations, read, write)),
  );
}

/** What can be observed of any register through its clients. Searches need `comparesHistory` for this. */
export const registerObservations = {
  linearizable: (world: History) => findLinearizabilityViolation(world) === null,
  staleReads: (world: History) => findStaleReads(world).length,
  readsGoneBack: (world: History) => findNonMonotonicReads(world).length,
  writesAcknowledged: (world: History) => countOf(world, ({ op }) => op.kind === 'write'),
  readsAnswered: (world: History) => countOf(world, ({ op }) => op.kind === 'read'),
};

/** What the order of the requests shows, which no client and no replica knows. */
export function describeRegisterAnomalies(world: History): readonly string[] {
  const [pair] = findNonMonotonicReads(world);
  const values = pair?.map(({ op }) => (op.kind === 'read' ? op.value : null) ?? 'nothing');
  if (values) return [`one read returned ${values[0]}, and a later one ${values[1]}`];
  return findStaleReads(world).length > 0 ? ['a later read missed the acknowledged write'] : [];
}

const countOf = (world: History, isMeant: (operation: RegisterOperation) => boolean): number =>
  toRecordedOperations(toRegisterEvents(world)).filter(
    (operation) => operation.returnedAt !== null && isMeant(operation),
  ).length;

/** Pairs of successive reads in which the later one returned the older value. */
export function findNonMonotonicReads(world: History): readonly (readonly [RegisterOperation, RegisterOperation])[] {
  const operations = toRecordedOperations(toRegisterEvents(world));
  const reads = readsOf(operations);
  return reads.flatMap((first) => {
    const write = writeOf(operations, first);
    if (write === undefined) return [];
    return reads
      .filter((second) => isBefore(first, second) && isOlder(operations, second, write))
      .map((second) => [first, second] as const);
  });
}

/** Answered reads that began after another client's write was acknowledged. */
export function findReadsAfterWrites(world: History): readonly RegisterOperation[] {
  const operations = toRecordedOperations(toRegisterEvents(world));
  return readsOf(operations).filter((read) =>
    operations.some((write) => write.op.kind === 'write' && write.process !== read.process && isBefore(write, read)),
  );
}

const readsOf = (operations: readonly RegisterOperation[]) =>
  operations.filter(({ op, returnedAt }) => op.kind === 'read' && returnedAt !== null);

const writeOf = (operations: readonly RegisterOperation[], read: RegisterOperation): RegisterOperation | undefined =>
  operations.find(({ op }) => op.kind === 'write' && read.op.kind === 'read' && op.value === read.op.value);

/** Whether the value that was read is certainly older than the value of `write`. */
function isOlder(operations: readonly RegisterOperation[], read: RegisterOperation, write: RegisterOperation): boolean {
  const source = writeOf(operations, read);
  return source === undefined || isBefore(source, write);
}
