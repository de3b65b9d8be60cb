/**
 * A history of clients' requests and responses, in the format that the checkers read. It can come from a simulated
 * world or from a real system's log.
 */
import { assert } from '#base/assert.ts';
import type { AnyProtocol, RequestOf, ResponseOf } from '../protocol.ts';
import type { World } from '../world.ts';

/**
 * One event in a history, which is in real-time order. `process` identifies the client, and the four kinds use Jepsen's
 * names:
 * - `invoke` holds the request.
 * - `ok` holds the same operation with its result.
 * - `fail` means that the operation definitely didn't happen.
 * - `info`, like a missing second event, means that it may have happened, or may still happen.
 */
export interface RecordedEvent<Op> {
  readonly process: number;
  readonly kind: 'invoke' | 'ok' | 'fail' | 'info';
  readonly op: Op;
}

/** An operation with its start and end, given as indexes into the history. */
export interface RecordedOperation<Op> {
  readonly process: number;
  readonly op: Op;
  readonly invokedAt: number;
  /** `null` if the outcome is unknown. */
  readonly returnedAt: number | null;
}

/** Pairs each invocation with its completion. Returns the operations in invocation order, omitting failed ones. */
export function toRecordedOperations<Op>(events: readonly RecordedEvent<Op>[]): RecordedOperation<Op>[] {
  // A failed operation becomes `undefined`, so that the pending operations keep their indexes.
  const operations: (RecordedOperation<Op> | undefined)[] = [];
  const pendingIndexByProcess = new Map<number, number>();
  events.forEach(({ process, kind, op }, eventIndex) => {
    if (kind === 'invoke') {
      pendingIndexByProcess.set(process, operations.length);
      operations.push({ process, op, invokedAt: eventIndex, returnedAt: null });
      return;
    }
    const operationIndex = pendingIndexByProcess.get(process);
    assert(operationIndex !== undefined, `process ${process} has no open operation at event ${eventIndex}`);
    pendingIndexByProcess.delete(process);
    const pendingOperation = operations[operationIndex] as RecordedOperation<Op>;
    if (kind === 'ok') operations[operationIndex] = { ...pendingOperation, op, returnedAt: eventIndex };
    if (kind === 'fail') operations[operationIndex] = undefined;
  });
  return operations.filter((operation) => operation !== undefined);
}

/** A response in the checkers' format: the operation with its result, and whether it took effect. */
export type RecordedResponse<Op> = Omit<RecordedEvent<Op>, 'process'>;

/**
 * Converts a world's history for the checkers. `toOp` translates each request into a checker's operation, and
 * `toResponse` translates each response.
 */
export function toRecordedEvents<P extends AnyProtocol, Op>(
  { history }: Pick<World<P>, 'history'>,
  toOp: (request: RequestOf<P>) => Op,
  toResponse: (request: RequestOf<P>, response: ResponseOf<P>) => RecordedResponse<Op>,
): RecordedEvent<Op>[] {
  const requestsByOperation: RequestOf<P>[] = [];
  return history.map((event) => {
    if (event.kind === 'returned') {
      return {
        process: event.node,
        ...toResponse(requestsByOperation[event.operation] as RequestOf<P>, event.response),
      };
    }
    requestsByOperation[event.operation] = event.request;
    return { process: event.node, kind: 'invoke', op: toOp(event.request) };
  });
}
