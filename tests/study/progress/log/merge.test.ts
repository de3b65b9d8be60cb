import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LogEvent } from '#study/progress/log/event.ts';
import { isJsonEqual, mergeLogs } from '#study/progress/log/merge.ts';
import { historyArbitrary } from '#tests/support/histories.ts';

const logs = historyArbitrary.map(({ logs: [one = [], other = [], third = []] }) => [one, other, third] as const);

function union(one: readonly LogEvent[], other: readonly LogEvent[]): readonly LogEvent[] {
  const merged = mergeLogs(one, other);
  if (!merged.ok) throw new Error(`conflict over ${merged.error.ids.join()}`);
  return merged.value;
}

test('merging is commutative', () => {
  fc.assert(fc.property(logs, ([one, other]) => void expect(union(one, other)).toEqual(union(other, one))));
});

test('merging is associative', () => {
  fc.assert(
    fc.property(
      logs,
      ([one, other, third]) => void expect(union(union(one, other), third)).toEqual(union(one, union(other, third))),
    ),
  );
});

test('merging is idempotent, and merging an empty log changes nothing', () => {
  fc.assert(
    fc.property(logs, ([one, other]) => {
      const both = union(one, other);
      expect(union(both, one)).toEqual(both);
      expect(union(both, both)).toEqual(both);
      expect(union(one, [])).toEqual(one);
    }),
  );
});

test('merging never loses an event and never makes one up', () => {
  fc.assert(
    fc.property(logs, ([one, other]) => {
      const ids = new Set([...one, ...other].map(({ id }) => id));
      expect(new Set(union(one, other).map(({ id }) => id))).toEqual(ids);
      expect(union(one, other)).toHaveLength(ids.size);
    }),
  );
});

test('two different events with the same id are a conflict, whichever log is merged into the other', () => {
  const head = { device: 'a', seq: 1, at: 5, offset: 0, tick: 5, kind: 'conceptKept' };
  const events: LogEvent[] = ['a-1-x', 'a-1-y'].map((id) => ({ ...head, id, concept: 'lease' }));
  const changed = events.map((event) => ({ ...event, concept: 'quorum' }));
  const conflict = { ok: false, error: { kind: 'conflict', ids: ['a-1-x', 'a-1-y'] } };
  expect(mergeLogs(events, changed)).toEqual(conflict);
  expect(mergeLogs(changed, [...events].reverse())).toEqual(conflict);
});

test('two objects are equal even if their keys are in a different order', () => {
  expect(isJsonEqual({ a: [1, { b: 2, c: null }] }, { a: [1, { c: null, b: 2 }] })).toBe(true);
  expect(isJsonEqual({ a: [1, 2] }, { a: [2, 1] })).toBe(false);
  expect(isJsonEqual({ a: 1 }, { a: 1, b: 1 })).toBe(false);
  expect(isJsonEqual({ a: 1, b: 1 }, { a: 1, c: 1 })).toBe(false);
  expect(isJsonEqual([], {})).toBe(false);
  expect(isJsonEqual(null, {})).toBe(false);
});
