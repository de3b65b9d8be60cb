/**
 * What clients did and saw, in the form that the checkers read. It comes from a simulated world, or from the log of a
 * real system.
 */
import { assert } from '#base/assert.ts';
import type { AnyProtocol, RequestOf, ResponseOf } from '../protocol.ts';
import type { World } from '../world.ts';

/**
 * One line of a log, in real-time order. The four kinds have the names that Jepsen gives them. An `invoke` holds the
 * request, and an `ok` the same operation with its answer. `fail` means that the operation certainly did not happen.
 * After `info`, or if there is no second line, it may have happened, or may still happen later.
 */
export interface RecordedEvent<Op> {
  readonly process: number;
  readonly kind: 'invoke' | 'ok' | 'fail' | 'info';
  readonly op: Op;
}

/** An operation with the interval it took, given as indexes in the log. */
export interface RecordedOperation<Op> {
  readonly process: number;
  readonly op: Op;
  readonly invokedAt: number;
  /** `null` if the outcome is unknown. */
  readonly returnedAt: number | null;
}

/** Operations in the order in which they were invoked, without those that failed. */
export function toRecordedOperations<Op>(events: readonly RecordedEvent<Op>[]): RecordedOperation<Op>[] {
  const operations: (RecordedOperation<Op> | undefined)[] = [];
  const openByProcess = new Map<number, number>();
  events.forEach(({ process, kind, op }, at) => {
    if (kind === 'invoke') {
      openByProcess.set(process, operations.length);
      operations.push({ process, op, invokedAt: at, returnedAt: null });
      return;
    }
    const index = openByProcess.get(process);
    assert(index !== undefined, `process ${process} has no open operation at event ${at}`);
    openByProcess.delete(process);
    const begun = operations[index] as RecordedOperation<Op>;
    if (kind === 'ok') operations[index] = { ...begun, op, returnedAt: at };
    if (kind === 'fail') operations[index] = undefined;
  });
  return operations.filter((operation) => operation !== undefined);
}

/** An answer as a checker needs it: the operation with its result, and whether it happened. */
export type RecordedResponse<Op> = Omit<RecordedEvent<Op>, 'process'>;

/**
 * The log of a world's clients. `toOp` translates a request into an operation for the checker, and `toAnswer` does the
 * same for an answer.
 */
export function toRecordedEvents<P extends AnyProtocol, Op>(
  { history }: Pick<World<P>, 'history'>,
  toOp: (request: RequestOf<P>) => Op,
  toAnswer: (request: RequestOf<P>, response: ResponseOf<P>) => RecordedResponse<Op>,
): RecordedEvent<Op>[] {
  const asked: RequestOf<P>[] = [];
  return history.map((event) => {
    if (event.kind === 'returned') {
      return { process: event.node, ...toAnswer(asked[event.operation] as RequestOf<P>, event.response) };
    }
    asked[event.operation] = event.request;
    return { process: event.node, kind: 'invoke', op: toOp(event.request) };
  });
}
