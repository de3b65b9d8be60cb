/**
 * Checks whether a log is linearizable: whether its operations have an order that respects real time and in which an
 * object that handles one operation at a time would have given the same answers. This is Wing and Gong's search (1993)
 * with Lowe's cache (2017). The names follow `checkSingle` in porcupine, a checker written in Go. The problem is
 * NP-complete, so the search has a limit and may answer `unknown`.
 */
import { createRandom } from '#base/random.ts';
import { type RecordedOperation, toRecordedOperations, type RecordedEvent } from './history.ts';
import type { SequentialSpec } from './specs.ts';

/** How many entries the cache may hold before the search gives up. */
const LIMIT = 5_000_000;

export type LinearizabilityResult<State, Op> =
  /** `order` holds every operation that returned, and those with an unknown outcome that must have happened. */
  | { readonly kind: 'linearizable'; readonly order: readonly RecordedOperation<Op>[] }
  | ({
      readonly kind: 'violation';
      /** All operations in the order in which they were invoked. These are the intervals to draw. */
      readonly operations: readonly RecordedOperation<Op>[];
    } & LongestPart<State, Op>)
  | { readonly kind: 'unknown' };

/** The longest part of a log that has a valid order. */
interface LongestPart<State, Op> {
  /**
   * The operations in a valid order. If an operation was still open at the end of this part, we use the answer that it
   * got later.
   */
  readonly prefix: readonly RecordedOperation<Op>[];
  /** The state of the object after `prefix`. */
  readonly state: State;
  /**
   * The operation whose return ends this part of the log: no valid order includes it and everything that returned
   * before it.
   */
  readonly cannotPlace: RecordedOperation<Op>;
}

/**
 * Puts one operation after another in order. An operation can only come next if it began before any of the remaining
 * operations returned. If none of these fits, the search takes its last choice back and tries the next operation.
 */
export function linearizable<State, Op>(
  spec: SequentialSpec<State, Op>,
  events: readonly RecordedEvent<Op>[],
  limit = LIMIT,
): LinearizabilityResult<State, Op> {
  const operations = toRecordedOperations(events);
  const head = linkedEntries(operations);
  const cache = createCache();
  const calls: { readonly entry: Entry<Op>; readonly state: State; readonly linearized: bigint }[] = [];
  const order = (): RecordedOperation<Op>[] => calls.map(({ entry }) => entry.operation);
  let longest: LongestPart<State, Op> | undefined;
  let state = spec.init;
  /** The operations that are linearized, one bit for each. */
  let linearized = 0n;
  /** A hash of that set, which changes with it. */
  let hash = 0;
  let entry = head.next;
  let returnsLeft = operations.filter(({ returnedAt }) => returnedAt !== null).length;
  while (entry && returnsLeft > 0) {
    if (entry.isReturn) {
      if (!longest || isLonger(entry.operation, calls.length, longest)) {
        longest = { prefix: order(), state, cannotPlace: entry.operation };
      }
      // An operation that only reads can come as early as it fits. If that leads nowhere, a later place does not either.
      let last;
      do {
        last = calls.pop();
        if (!last) return { kind: 'violation', operations, ...longest };
        unlift(last.entry);
        if (last.entry.returnEntry) returnsLeft++;
        hash ^= last.entry.hash;
      } while (spec.isReadOnly?.(last.entry.operation.op));
      ({ state, linearized } = last);
      entry = last.entry.next;
      continue;
    }
    const newState = spec.step(state, entry.operation.op);
    // An operation with an unknown outcome need not have happened, so we leave it out where it would change nothing.
    const fits = newState !== undefined && (entry.returnEntry !== undefined || newState !== state);
    const newLinearized = fits ? linearized | entry.bit : linearized;
    if (fits && cache.add(hash ^ entry.hash, newLinearized, newState)) {
      if (cache.size() > limit) return { kind: 'unknown' };
      calls.push({ entry, state, linearized });
      lift(entry);
      if (entry.returnEntry) returnsLeft--;
      state = newState;
      linearized = newLinearized;
      hash ^= entry.hash;
      entry = head.next;
    } else entry = entry.next;
  }
  return { kind: 'linearizable', order: order() };
}

interface Cached {
  readonly linearized: bigint;
  readonly content: unknown;
  /** The previous one with the same hash. */
  readonly next: Cached | undefined;
}

/**
 * The sets of operations that were linearized before, each with the state that followed. They are found by their hash,
 * because a text for each set would grow with the length of the log.
 */
function createCache() {
  const byHash = new Map<number, Cached>();
  let size = 0;
  return {
    size: () => size,
    /** Returns whether the pair is new. */
    add: (hash: number, linearized: bigint, state: unknown): boolean => {
      const content = typeof state === 'object' || typeof state === 'string' ? JSON.stringify(state) : state;
      const next = byHash.get(hash);
      for (let known = next; known; known = known.next) {
        if (known.content === content && known.linearized === linearized) return false;
      }
      byHash.set(hash, { linearized, content, next });
      size++;
      return true;
    },
  };
}

/**
 * Whether the search has got further than `longest`: to a later return, or to the same return with more operations in
 * order.
 */
function isLonger<Op>(
  operation: RecordedOperation<Op>,
  placed: number,
  { cannotPlace, prefix }: LongestPart<unknown, Op>,
): boolean {
  const later = (operation.returnedAt ?? 0) - (cannotPlace.returnedAt ?? 0);
  return later > 0 || (later === 0 && placed > prefix.length);
}

/** The call or the return of an operation. All of them are linked in real-time order. */
interface Entry<Op> {
  readonly operation: RecordedOperation<Op>;
  /** The bit that stands for the operation in a set of operations. */
  readonly bit: bigint;
  /** Random bits. The hash of a set is the exclusive or of those of its operations. */
  readonly hash: number;
  readonly isReturn: boolean;
  /** For a call, its return. There is none if the outcome is unknown. */
  readonly returnEntry: Entry<Op> | undefined;
  previous: { next: Entry<Op> | undefined };
  next: Entry<Op> | undefined;
}

/** Links the entries, and returns a head that comes before the first one. */
function linkedEntries<Op>(operations: readonly RecordedOperation<Op>[]): { next: Entry<Op> | undefined } {
  const head = { next: undefined };
  const entries: Entry<Op>[] = [];
  const random = createRandom(1);
  operations.forEach((operation, id) => {
    const bit = 1n << BigInt(id);
    const hash = Math.floor(random() * 2 ** 30);
    const entry = (isReturn: boolean, returnEntry?: Entry<Op>): Entry<Op> => ({
      operation,
      bit,
      hash,
      isReturn,
      returnEntry,
      previous: head,
      next: undefined,
    });
    const { invokedAt, returnedAt } = operation;
    const returnEntry = returnedAt === null ? undefined : entry(true);
    if (returnedAt !== null && returnEntry) entries[returnedAt] = returnEntry;
    entries[invokedAt] = entry(false, returnEntry);
  });
  let last: Entry<Op>['previous'] = head;
  // `forEach` leaves out the events that belong to no operation.
  entries.forEach((entry) => {
    entry.previous = last;
    last = last.next = entry;
  });
  return head;
}

/** Takes a call and its return out of the list. */
function lift<Op>(call: Entry<Op>): void {
  unlink(call);
  if (call.returnEntry) unlink(call.returnEntry);
}

/** Puts a call and its return back, in the opposite order, so that both find their old neighbours. */
function unlift<Op>(call: Entry<Op>): void {
  if (call.returnEntry) relink(call.returnEntry);
  relink(call);
}

function unlink<Op>({ previous, next }: Entry<Op>): void {
  previous.next = next;
  if (next) next.previous = previous;
}

function relink<Op>(entry: Entry<Op>): void {
  entry.previous.next = entry;
  if (entry.next) entry.next.previous = entry;
}
