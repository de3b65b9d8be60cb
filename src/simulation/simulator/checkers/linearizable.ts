/**
 * Checks whether a history is linearizable: whether its operations can be put in an order that respects real time, and
 * in which an object that handles one operation at a time would have returned the same results.
 *
 * This is Wing and Gong's search (1993) with Lowe's cache (2017). The names follow `checkSingle` in Porcupine, a
 * checker written in Go. The problem is NP-complete, so the search has a limit and may return `unknown`.
 */
import { createRandom } from '#base/random.ts';
import { type RecordedOperation, toRecordedOperations, type RecordedEvent } from './history.ts';
import type { SequentialSpec } from './specs.ts';

/** The search gives up once its cache has more entries than this. */
const DEFAULT_MAX_CACHE_ENTRIES = 5_000_000;

export type LinearizabilityResult<State, Op> =
  /**
   * `order` contains every operation that returned, plus those with an unknown outcome that take effect in this order.
   */
  | { readonly kind: 'linearizable'; readonly order: readonly RecordedOperation<Op>[] }
  | ({
      readonly kind: 'violation';
      /** All the operations in invocation order, for drawing their intervals. */
      readonly operations: readonly RecordedOperation<Op>[];
    } & LinearizablePrefix<State, Op>)
  | { readonly kind: 'unknown' };

/** The longest prefix of a history that can be linearized. */
interface LinearizablePrefix<State, Op> {
  /**
   * The prefix's operations in a valid order. If an operation was still pending at the end of the prefix, we use the
   * response that it received later.
   */
  readonly prefix: readonly RecordedOperation<Op>[];
  /** The state of the object after `prefix`. */
  readonly state: State;
  /**
   * The operation whose return ends the prefix. No valid order includes both this operation and everything that
   * returned before it.
   */
  readonly cannotPlace: RecordedOperation<Op>;
}

/**
 * Builds an order one operation at a time. An operation can only come next if it started before any of the remaining
 * operations returned. If none of the candidates fits, the search backtracks and tries the next operation.
 */
export function linearizable<State, Op>(
  spec: SequentialSpec<State, Op>,
  events: readonly RecordedEvent<Op>[],
  maxCacheEntries = DEFAULT_MAX_CACHE_ENTRIES,
): LinearizabilityResult<State, Op> {
  const operations = toRecordedOperations(events);
  const head = buildEntryList(operations);
  const cache = createCache();
  /** The backtracking stack: each linearized call, with the state and the bitset from just before it. */
  const calls: { readonly entry: Entry<Op>; readonly state: State; readonly linearized: bigint }[] = [];
  const getOrder = (): RecordedOperation<Op>[] => calls.map(({ entry }) => entry.operation);
  let longestPrefix: LinearizablePrefix<State, Op> | undefined;
  let state = spec.init;
  /** A bitset of the operations that have been linearized. */
  let linearized = 0n;
  /** A hash of that set, updated incrementally. */
  let hash = 0;
  let entry = head.next;
  /** How many operations that returned are still to be linearized. Those with an unknown outcome are optional. */
  let remainingReturns = operations.filter(({ returnedAt }) => returnedAt !== null).length;
  while (entry && remainingReturns > 0) {
    if (entry.isReturn) {
      // We've reached the return of an operation that isn't linearized yet, so this is a dead end.
      if (!longestPrefix || isLongerPrefix(entry.operation, calls.length, longestPrefix)) {
        longestPrefix = { prefix: getOrder(), state, cannotPlace: entry.operation };
      }
      // A read-only operation can go at the earliest position where it fits. If that's a dead end, so is any later
      // position, so we keep backtracking past it.
      let lastCall;
      do {
        lastCall = calls.pop();
        if (!lastCall) return { kind: 'violation', operations, ...longestPrefix };
        unlift(lastCall.entry);
        if (lastCall.entry.returnEntry) remainingReturns++;
        hash ^= lastCall.entry.hash;
      } while (spec.isReadOnly?.(lastCall.entry.operation.op));
      ({ state, linearized } = lastCall);
      entry = lastCall.entry.next;
      continue;
    }
    const newState = spec.step(state, entry.operation.op);
    // An operation with an unknown outcome may not have happened, so skip it wherever it wouldn't change the state.
    const canLinearize = newState !== undefined && (entry.returnEntry !== undefined || newState !== state);
    const newLinearized = canLinearize ? linearized | entry.bit : linearized;
    // Linearize the operation and start again from the head of the list, unless the search has been there before.
    if (canLinearize && cache.add(hash ^ entry.hash, newLinearized, newState)) {
      if (cache.size() > maxCacheEntries) return { kind: 'unknown' };
      calls.push({ entry, state, linearized });
      lift(entry);
      if (entry.returnEntry) remainingReturns--;
      state = newState;
      linearized = newLinearized;
      hash ^= entry.hash;
      entry = head.next;
    } else entry = entry.next;
  }
  return { kind: 'linearizable', order: getOrder() };
}

interface CacheEntry {
  readonly linearized: bigint;
  /** The object's state, as JSON if it's an object or a string. */
  readonly content: unknown;
  /** The next entry in the chain for this hash. */
  readonly next: CacheEntry | undefined;
}

/**
 * Creates a cache of the (linearized set, resulting state) pairs that the search has already visited. It's keyed by the
 * set's hash, because a string key would grow with the length of the history.
 */
function createCache() {
  const entriesByHash = new Map<number, CacheEntry>();
  let size = 0;
  return {
    size: () => size,
    /** Adds the pair, and returns false if it was already in the cache. */
    add: (hash: number, linearized: bigint, state: unknown): boolean => {
      const content = typeof state === 'object' || typeof state === 'string' ? JSON.stringify(state) : state;
      const next = entriesByHash.get(hash);
      for (let cacheEntry = next; cacheEntry; cacheEntry = cacheEntry.next) {
        if (cacheEntry.content === content && cacheEntry.linearized === linearized) return false;
      }
      entriesByHash.set(hash, { linearized, content, next });
      size++;
      return true;
    },
  };
}

/**
 * Whether the search has got further than the best prefix so far: to a later return, or to the same return with more
 * operations linearized.
 */
function isLongerPrefix<Op>(
  operation: RecordedOperation<Op>,
  linearizedCount: number,
  { cannotPlace, prefix }: LinearizablePrefix<unknown, Op>,
): boolean {
  const returnTimeDifference = (operation.returnedAt ?? 0) - (cannotPlace.returnedAt ?? 0);
  return returnTimeDifference > 0 || (returnTimeDifference === 0 && linearizedCount > prefix.length);
}

/** An operation's call or return. The entries form a doubly linked list in real-time order. */
interface Entry<Op> {
  readonly operation: RecordedOperation<Op>;
  /** The operation's bit in a bitset of operations. */
  readonly bit: bigint;
  /** Random bits. A set's hash is the XOR of its operations' hashes (Zobrist hashing). */
  readonly hash: number;
  readonly isReturn: boolean;
  /** A call's matching return. `undefined` for a return, or if the call's outcome is unknown. */
  readonly returnEntry: Entry<Op> | undefined;
  previous: { next: Entry<Op> | undefined };
  next: Entry<Op> | undefined;
}

/** Builds the linked list of calls and returns, and returns a sentinel head that precedes the first entry. */
function buildEntryList<Op>(operations: readonly RecordedOperation<Op>[]): { next: Entry<Op> | undefined } {
  const head = { next: undefined };
  const entries: Entry<Op>[] = [];
  const random = createRandom(1);
  operations.forEach((operation, id) => {
    const bit = 1n << BigInt(id);
    const hash = Math.floor(random() * 2 ** 30);
    const createEntry = (isReturn: boolean, returnEntry?: Entry<Op>): Entry<Op> => ({
      operation,
      bit,
      hash,
      isReturn,
      returnEntry,
      previous: head,
      next: undefined,
    });
    const { invokedAt, returnedAt } = operation;
    const returnEntry = returnedAt === null ? undefined : createEntry(true);
    if (returnedAt !== null && returnEntry) entries[returnedAt] = returnEntry;
    entries[invokedAt] = createEntry(false, returnEntry);
  });
  let tail: Entry<Op>['previous'] = head;
  // The array is sparse, and `forEach` skips the holes left by events that have no entry.
  entries.forEach((entry) => {
    entry.previous = tail;
    // Link the old tail to this entry, which then becomes the tail.
    tail = tail.next = entry;
  });
  return head;
}

/** Removes a call and its return from the list. */
function lift<Op>(call: Entry<Op>): void {
  unlink(call);
  if (call.returnEntry) unlink(call.returnEntry);
}

/** Undoes `lift`. The entries go back in reverse order, so that each one's old neighbours are in place. */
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
