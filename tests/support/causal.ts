/**
 * Computes the causal order of reads and writes, and checks that a log respects it, by looking for the four bad
 * patterns of causal consistency (Bouajjani et al. 2017, §5). Every key starts as `null`, and a log mustn't write the
 * same value to the same key twice.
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
   * Whether the first operation causally precedes the second, given their indexes in the log. If neither precedes the
   * other, they're concurrent.
   */
  readonly isBefore: (a: number, b: number) => boolean;
  /**
   * For each read, the index of the write whose value it returned. It's `null` for writes, for reads of the initial
   * value, and for reads of a value that was never written.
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
 * Computes the smallest partial order that preserves each process's program order, and puts each read after the write
 * whose value it returned.
 */
export function computeCausalOrder(operations: readonly CausalOp[]): CausalOrder {
  const writeIndexes = new Map<string, number>();
  operations.forEach(({ kind, key, value }, index) => {
    if (kind !== 'write') return;
    assert(!writeIndexes.has(toWriteKey(key, value)), `${key} is given ${value} twice`);
    writeIndexes.set(toWriteKey(key, value), index);
  });
  const readsFrom = operations.map(({ kind, key, value }) =>
    kind === 'read' ? (writeIndexes.get(toWriteKey(key, value)) ?? null) : null,
  );
  const wordsPerBitset = Math.ceil(operations.length / 32);
  // For each operation, a bitset of the operations that causally precede it.
  const causes = operations.map(() => new Int32Array(wordsPerBitset));
  const lastIndexByProcess = new Map<number, number>();
  // An operation's direct causes are its process's previous operation and, for a read, the write that it read from.
  const directCauses = operations.map(({ process }, index) => {
    const previousIndex = lastIndexByProcess.get(process);
    lastIndexByProcess.set(process, index);
    return [previousIndex, readsFrom[index]].filter((parent) => typeof parent === 'number');
  });
  // A read may come before its write in the log, so we propagate causes until nothing changes.
  for (let isChanged = true; isChanged;) {
    isChanged = false;
    directCauses.forEach((parents, index) => {
      for (const parent of parents) {
        isChanged = inheritCauses(causes[index] as Int32Array, causes[parent] as Int32Array, parent) || isChanged;
      }
    });
  }
  return { readsFrom, isBefore: (a, b) => hasBit(causes[b] as Int32Array, a) };
}

/** Returns the first bad pattern in log order, or `null` if the log is causally consistent. */
export function findCausalViolation(operations: readonly CausalOp[]): CausalViolation | null {
  const { isBefore, readsFrom } = computeCausalOrder(operations);
  for (const [index, { kind, key, value }] of operations.entries()) {
    if (isBefore(index, index)) return { kind: 'cyclicOrder', operation: index };
    if (kind === 'write') continue;
    const from = readsFrom[index] ?? null;
    if (from === null && value !== null) return { kind: 'thinAirRead', read: index };
    const write = operations.findIndex((candidate, candidateIndex) => {
      if (
        candidate.kind !== 'write' ||
        candidate.key !== key ||
        candidateIndex === from ||
        !isBefore(candidateIndex, index)
      ) {
        return false;
      }
      return from === null || isBefore(from, candidateIndex);
    });
    if (write >= 0) {
      return from === null
        ? { kind: 'initialRead', read: index, write }
        : { kind: 'overwrittenRead', read: index, from, write };
    }
  }
  return null;
}

const toWriteKey = (key: string, value: string | number | null): string => JSON.stringify([key, value]);

const hasBit = (bitset: Int32Array, bit: number): boolean => (((bitset[bit >> 5] as number) >>> (bit & 31)) & 1) === 1;

/** Adds a parent and all of its causes to a bitset, and returns whether the bitset changed. */
function inheritCauses(bitset: Int32Array, parentBitset: Int32Array, parent: number): boolean {
  let isChanged = false;
  for (let wordIndex = 0; wordIndex < bitset.length; wordIndex++) {
    const previousWord = bitset[wordIndex] as number;
    bitset[wordIndex] =
      previousWord | (parentBitset[wordIndex] as number) | (parent >> 5 === wordIndex ? 1 << (parent & 31) : 0);
    isChanged ||= bitset[wordIndex] !== previousWord;
  }
  return isChanged;
}
