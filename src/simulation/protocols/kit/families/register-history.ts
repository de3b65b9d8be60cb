/** The requests and responses of a replicated register, and consistency checks on its clients' history. */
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
/** After `refused`, the client has no result, but the operation may still take effect. */
export type RegisterResponse =
  | { readonly kind: 'read'; readonly value: string | null }
  | { readonly kind: 'written' }
  | { readonly kind: 'refused' };
export const describeRegisterRequest = (request: RegisterRequest, client: string): string =>
  request.kind === 'read' ? `${client} reads the value` : `${client} writes ${request.value}`;

// oxlint-disable-next-line typescript/no-explicit-any -- any states and messages, as long as clients speak of a register
export type RegisterProtocol = Protocol<any, any, any, any, RegisterRequest, RegisterResponse>;
type WorldWithHistory = Pick<World<RegisterProtocol>, 'history'>;

/** Converts the clients' history to the event log that the consistency checkers take. */
export const toRegisterEvents = (world: WorldWithHistory): RecordedEvent<RegisterOp>[] =>
  toRecordedEvents<RegisterProtocol, RegisterOp>(
    world,
    (request) => request,
    (request, response) => {
      // To the checkers, `info` means that the operation may or may not have taken effect.
      if (response.kind === 'refused') return { kind: 'info', op: request };
      return { kind: 'ok', op: response.kind === 'read' ? response : request };
    },
  );

/** Keyed by a world's `history` array. */
const violationCache = new WeakMap<object, string | null>();

/**
 * Explains why no ordering of the operations matches what the clients saw, or returns `null` if the history is
 * linearizable. Many worlds share a history, so the result is cached per history.
 */
export function findLinearizabilityViolation({ history }: WorldWithHistory): string | null {
  const cachedViolation = violationCache.get(history);
  if (cachedViolation !== undefined) return cachedViolation;
  const result = linearizable(register, toRegisterEvents({ history }));
  const violation = result.kind === 'violation' ? explainViolation(result.operations, result.cannotPlace) : null;
  violationCache.set(history, violation);
  return violation;
}

/**
 * Describes the first stale read, and the earlier write or read that it contradicts. If no read is clearly stale, it
 * names the operation that the checker couldn't fit into any order.
 */
function explainViolation(operations: readonly RegisterOperation[], unplacedOperation: RegisterOperation): string {
  const reads = listCompletedReads(operations);
  for (const read of reads) {
    const readClause = `a read returned ${formatValue(read)}`;
    const missedWrite = operations.findLast(
      (write) => write.op.kind === 'write' && finishedBefore(write, read) && isReadOlderThan(operations, read, write),
    );
    if (missedWrite) {
      return `${readClause}, although the write of ${formatValue(missedWrite)} had finished before the read began`;
    }
    const earlierRead = reads.findLast(
      (otherRead) =>
        finishedBefore(otherRead, read) &&
        formatValue(otherRead) !== formatValue(read) &&
        hasSupersededValue(operations, otherRead, read),
    );
    if (earlierRead) return `${readClause}, although an earlier read had already returned ${formatValue(earlierRead)}`;
  }
  return `no order of the reads and writes explains ${describeRegisterOperation(unplacedOperation)}`;
}

/** Whether the value that `earlierRead` returned had definitely replaced the value that `read` returned. */
function hasSupersededValue(
  operations: readonly RegisterOperation[],
  earlierRead: RegisterOperation,
  read: RegisterOperation,
): boolean {
  const write = findSourceWrite(operations, earlierRead);
  return (
    write !== undefined && (isReadOlderThan(operations, read, write) || isReadOlderThan(operations, read, earlierRead))
  );
}

const formatValue = ({ op }: RegisterOperation): string => String(('value' in op ? op.value : null) ?? 'nothing');

/** Returns a phrase such as "the write of x". A compare-and-swap is called "the exchange". */
export function describeRegisterOperation(operation: RecordedOperation<RegisterOp>): string {
  if (operation.op.kind === 'read') return `the read that returned ${formatValue(operation)}`;
  if (operation.op.kind === 'write') return `the write of ${formatValue(operation)}`;
  return 'the exchange';
}

type RegisterOperation = RecordedOperation<RegisterOp>;
/** Whether `a` returned before `b` was invoked. */
const finishedBefore = (a: RegisterOperation, b: RegisterOperation): boolean =>
  a.returnedAt !== null && a.returnedAt < b.invokedAt;

/**
 * Returns the reads whose value is older than a write that was acknowledged before they started. Assumes that every
 * written value is unique.
 */
export function findStaleReads(world: WorldWithHistory): readonly RegisterOperation[] {
  const operations = toRecordedOperations(toRegisterEvents(world));
  return listCompletedReads(operations).filter((read) =>
    operations.some(
      (write) => write.op.kind === 'write' && finishedBefore(write, read) && isReadOlderThan(operations, read, write),
    ),
  );
}

/** Observations for any register, based on its clients' history. A search that uses them needs `comparesHistory`. */
export const registerObservations = {
  linearizable: (world: WorldWithHistory) => findLinearizabilityViolation(world) === null,
  /** The number of reads that missed a write that had already been acknowledged. */
  staleReads: (world: WorldWithHistory) => findStaleReads(world).length,
  /** The number of pairs of reads in which the later read returned an older value. */
  readsGoneBack: (world: WorldWithHistory) => findNonMonotonicReads(world).length,
  writesAcknowledged: (world: WorldWithHistory) => countCompletedOperations(world, ({ op }) => op.kind === 'write'),
  readsAnswered: (world: WorldWithHistory) => countCompletedOperations(world, ({ op }) => op.kind === 'read'),
};

/**
 * Returns one note about a non-monotonic read or, failing that, a stale read. The list is empty if there's neither.
 * These anomalies only show in the overall history, which no client or replica can see.
 */
export function describeRegisterAnomalies(world: WorldWithHistory): readonly string[] {
  const [pair] = findNonMonotonicReads(world);
  const values = pair?.map(({ op }) => (op.kind === 'read' ? op.value : null) ?? 'nothing');
  if (values) return [`one read returned ${values[0]}, and a later one ${values[1]}`];
  return findStaleReads(world).length > 0 ? ['a later read missed the acknowledged write'] : [];
}

const countCompletedOperations = (
  world: WorldWithHistory,
  shouldCount: (operation: RegisterOperation) => boolean,
): number =>
  toRecordedOperations(toRegisterEvents(world)).filter(
    (operation) => operation.returnedAt !== null && shouldCount(operation),
  ).length;

/** Returns the pairs of non-overlapping reads in which the later read returned an older value. */
export function findNonMonotonicReads(
  world: WorldWithHistory,
): readonly (readonly [RegisterOperation, RegisterOperation])[] {
  const operations = toRecordedOperations(toRegisterEvents(world));
  const reads = listCompletedReads(operations);
  return reads.flatMap((earlierRead) => {
    const write = findSourceWrite(operations, earlierRead);
    if (write === undefined) return [];
    return reads
      .filter((laterRead) => finishedBefore(earlierRead, laterRead) && isReadOlderThan(operations, laterRead, write))
      .map((laterRead) => [earlierRead, laterRead] as const);
  });
}

/** Returns the completed reads that started after another client's write was acknowledged. */
export function findReadsAfterWrites(world: WorldWithHistory): readonly RegisterOperation[] {
  const operations = toRecordedOperations(toRegisterEvents(world));
  return listCompletedReads(operations).filter((read) =>
    operations.some(
      (write) => write.op.kind === 'write' && write.process !== read.process && finishedBefore(write, read),
    ),
  );
}

const listCompletedReads = (operations: readonly RegisterOperation[]) =>
  operations.filter(({ op, returnedAt }) => op.kind === 'read' && returnedAt !== null);

/** Finds the write whose value `read` returned. There isn't one if the read returned the register's initial value. */
const findSourceWrite = (
  operations: readonly RegisterOperation[],
  read: RegisterOperation,
): RegisterOperation | undefined =>
  operations.find(({ op }) => op.kind === 'write' && read.op.kind === 'read' && op.value === read.op.value);

/** Whether `read` returned the initial value, or a value whose write finished before `operation` started. */
function isReadOlderThan(
  operations: readonly RegisterOperation[],
  read: RegisterOperation,
  operation: RegisterOperation,
): boolean {
  const sourceWrite = findSourceWrite(operations, read);
  return sourceWrite === undefined || finishedBefore(sourceWrite, operation);
}
