import { expect, it } from 'vitest';
import { createRandom } from '#base/random.ts';
import { computeCausalOrder, type CausalOp, findCausalViolation } from '#tests/support/causal.ts';

const op = (process: number, kind: 'read' | 'write', key: string, value: number | null): CausalOp => ({
  process,
  kind,
  key,
  value,
});

it('two writes are concurrent unless the second writer had already read the first write', () => {
  const { isBefore } = computeCausalOrder([
    op(1, 'write', 'x', 1),
    op(2, 'write', 'x', 2),
    op(2, 'read', 'x', 1),
    op(2, 'write', 'y', 3),
  ]);
  // `isBefore` takes two indexes into the list of operations.
  expect([isBefore(0, 1), isBefore(1, 0)]).toEqual([false, false]);
  expect([isBefore(0, 3), isBefore(3, 0)]).toEqual([true, false]);
});

it.each([
  [
    'an answer without its question',
    [
      op(1, 'write', 'q', 1),
      op(2, 'read', 'q', 1),
      op(2, 'write', 'a', 2),
      op(3, 'read', 'a', 2),
      op(3, 'read', 'q', null),
    ],
    { kind: 'initialRead', read: 4, write: 0 },
  ],
  [
    'a value that its reader knows to be overwritten',
    [op(1, 'write', 'x', 1), op(1, 'write', 'x', 2), op(2, 'read', 'x', 2), op(2, 'read', 'x', 1)],
    { kind: 'overwrittenRead', read: 3, from: 0, write: 1 },
  ],
  ['a value that nobody wrote', [op(1, 'read', 'x', 1)], { kind: 'thinAirRead', read: 0 }],
  [
    'two reads that each cause the other',
    [op(1, 'read', 'x', 1), op(1, 'write', 'y', 2), op(2, 'read', 'y', 2), op(2, 'write', 'x', 1)],
    { kind: 'cyclicOrder', operation: 0 },
  ],
] as const)('a history with %s is not causally consistent', (_, operations, violation) => {
  expect(findCausalViolation(operations)).toEqual(violation);
});

it('readers may disagree about the order of concurrent writes', () => {
  expect(
    findCausalViolation([
      op(1, 'write', 'x', 1),
      op(2, 'write', 'x', 2),
      op(3, 'read', 'x', 1),
      op(3, 'read', 'x', 2),
      op(4, 'read', 'x', 2),
      op(4, 'read', 'x', 1),
    ]),
  ).toBeNull();
});

/**
 * A slow reference check that follows the definition: for each read, there must be an ordering of its causes that
 * respects causality and explains the value that it returned.
 */
function isCausalByBruteForce(operations: readonly CausalOp[]): boolean {
  const { isBefore, readsFrom } = computeCausalOrder(operations);
  const indexes = operations.map((_, index) => index);
  if (indexes.some((index) => isBefore(index, index))) return false;
  return indexes.every((readIndex) => {
    const { kind, key, value } = operations[readIndex] as CausalOp;
    if (kind === 'write') return true;
    if (value !== null && readsFrom[readIndex] === null) return false;
    const canExplainRead = (remaining: readonly number[], storedValue: string | number | null): boolean => {
      if (remaining.length === 0) return storedValue === value;
      return remaining.some((nextIndex) => {
        if (remaining.some((otherIndex) => isBefore(otherIndex, nextIndex))) return false;
        const operation = operations[nextIndex] as CausalOp;
        return canExplainRead(
          remaining.filter((otherIndex) => otherIndex !== nextIndex),
          operation.kind === 'write' && operation.key === key ? operation.value : storedValue,
        );
      });
    };
    return canExplainRead(
      indexes.filter((index) => isBefore(index, readIndex)),
      null,
    );
  });
}

const LOG_COUNT = 3_000;
it(`the checker gives the same answer as trying every order of the causes on ${LOG_COUNT} random logs`, () => {
  const random = createRandom(1);
  let violationCount = 0;
  for (let run = 0; run < LOG_COUNT; run++) {
    const operations = Array.from({ length: 2 + Math.floor(random() * 6) }, (_, index) => {
      const isWrite = random() < 0.45;
      return op(
        Math.floor(random() * 3),
        isWrite ? 'write' : 'read',
        random() < 0.6 ? 'x' : 'y',
        isWrite ? index : null,
      );
    });
    const log = operations.map((operation) => {
      const writes = operations.filter(({ kind, key }) => kind === 'write' && key === operation.key);
      const sourceWrite = writes[Math.floor(random() * (writes.length + 1))];
      return operation.kind === 'read' && sourceWrite ? { ...operation, value: sourceWrite.value } : operation;
    });
    const violation = findCausalViolation(log);
    if ((violation === null) !== isCausalByBruteForce(log)) expect.fail(JSON.stringify({ violation, log }));
    if (violation) violationCount++;
  }
  // Make sure that both outcomes are common, so that the comparison means something.
  expect(violationCount).toBeGreaterThan(LOG_COUNT / 10);
  expect(violationCount).toBeLessThan((LOG_COUNT * 9) / 10);
});
