import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Heap } from '#simulation/simulator/heap.ts';

test('values come out in order, whatever order they went in', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer()), (values) => {
      const heap = new Heap<number>((a, b) => a < b);
      for (const value of values) heap.push(value);
      expect(values.map(() => heap.pop())).toEqual(values.toSorted((a, b) => a - b));
      expect(heap.pop()).toBeUndefined();
    }),
  );
});

test('pushes and pops can be interleaved', async () => {
  await fc.assert(
    // A number is pushed, and `undefined` means pop.
    fc.property(fc.array(fc.option(fc.integer(), { nil: undefined })), (steps) => {
      const heap = new Heap<number>((a, b) => a < b);
      let expectedValues: number[] = [];
      for (const step of steps) {
        if (step === undefined) {
          expect(heap.pop()).toBe(expectedValues[0]);
          expectedValues = expectedValues.slice(1);
        } else {
          heap.push(step);
          expectedValues = [...expectedValues, step].sort((a, b) => a - b);
        }
      }
    }),
  );
});
