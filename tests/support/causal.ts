/**
 * The causal order of reads and writes, and a check that a log respects it. It looks for the four bad patterns of
 * causal consistency (Bouajjani et al. 2017, §5), and needs logs in which no key is written twice with the same value.
 * Every key holds `null` at first.
 */
import { assert } from '#base/assert.ts';

export interface CausalOp {
  readonly process: number;
  readonly kind: 'read' | 'write';
  readonly key: string;
  readonly value: string | number | null;
}

export interface CausalOrder {
  /**
   * Whether operation `one` causally precedes `other`; both are indexes in the log. If neither precedes the other, they
   * are concurrent.
   */
  readonly isBefore: (one: number, other: number) => boolean;
  /**
   * For each read, the write whose value it returned. `null` for writes, for reads of the initial value, and for reads
   * of a value that nobody wrote.
   */
  readonly readsFrom: readonly (number | null)[];
}

export type CausalViolation =
  | { readonly kind: 'thinAirRead'; readonly read: number }
  | { readonly kind: 'cyclicOrder'; readonly operation: number }
  /** The read returned the initial value, although `write` causally precedes it. */
  | { readonly kind: 'initialRead'; readonly read: number; readonly write: number }
  /** The read returned the value of `from`, although `write` had overwritten it and causally precedes the read. */
  | { readonly kind: 'overwrittenRead'; readonly read: number; readonly from: number; readonly write: number };

/**
 * The smallest order that keeps each process's own order and puts each read after the write whose value it returned.
 */
export function computeCausalOrder(operations: readonly CausalOp[]): CausalOrder {
  const writers = new Map<string, number>();
  operations.forEach(({ kind, key, value }, index) => {
    if (kind !== 'write') return;
    assert(!writers.has(nameOf(key, value)), `${key} is given ${value} twice`);
    writers.set(nameOf(key, value), index);
  });
  const readsFrom = operations.map(({ kind, key, value }) =>
    kind === 'read' ? (writers.get(nameOf(key, value)) ?? null) : null,
  );
  const width = Math.ceil(operations.length / 32);
  const causes = operations.map(() => new Int32Array(width));
  const latest = new Map<number, number>();
  const parents = operations.map(({ process }, index) => {
    const own = latest.get(process);
    latest.set(process, index);
    return [own, readsFrom[index]].filter((parent) => typeof parent === 'number');
  });
  // A read may come before its write in the log, so we propagate causes until nothing changes.
  for (let isChanged = true; isChanged;) {
    isChanged = false;
    parents.forEach((of, index) => {
      for (const parent of of) {
        isChanged = inherit(causes[index] as Int32Array, causes[parent] as Int32Array, parent) || isChanged;
      }
    });
  }
  return { readsFrom, isBefore: (one, other) => has(causes[other] as Int32Array, one) };
}

/** The first bad pattern in log order, or `null` if the log is causally consistent. */
export function findCausalViolation(operations: readonly CausalOp[]): CausalViolation | null {
  const { isBefore, readsFrom } = computeCausalOrder(operations);
  for (const [index, { kind, key, value }] of operations.entries()) {
    if (isBefore(index, index)) return { kind: 'cyclicOrder', operation: index };
    if (kind === 'write') continue;
    const from = readsFrom[index] ?? null;
    if (from === null && value !== null) return { kind: 'thinAirRead', read: index };
    const write = operations.findIndex((other, position) => {
      if (other.kind !== 'write' || other.key !== key || position === from || !isBefore(position, index)) return false;
      return from === null || isBefore(from, position);
    });
    if (write >= 0) {
      return from === null
        ? { kind: 'initialRead', read: index, write }
        : { kind: 'overwrittenRead', read: index, from, write };
    }
  }
  return null;
}

const nameOf = (key: string, value: string | number | null): string => JSON.stringify([key, value]);

const has = (row: Int32Array, bit: number): boolean => (((row[bit >> 5] as number) >>> (bit & 31)) & 1) === 1;

/** Adds a parent and all its causes to a row, and returns whether the row changed. */
function inherit(row: Int32Array, parents: Int32Array, parent: number): boolean {
  let isChanged = false;
  for (let word = 0; word < row.length; word++) {
    const before = row[word] as number;
    row[word] = before | (parents[word] as number) | (parent >> 5 === word ? 1 << (parent & 31) : 0);
    isChanged ||= row[word] !== before;
  }
  return isChanged;
}
