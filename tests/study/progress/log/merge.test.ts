import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LogEvent } from '#study/progress/log/event.ts';
import { mergeLogs } from '#study/progress/log/merge.ts';
import { historyArbitrary } from '#tests/support/histories.ts';

const threeLogs = historyArbitrary.map(({ logs: [a = [], b = [], c = []] }) => [a, b, c] as const);

/** Merges two logs, and throws if they conflict. */
function union(a: readonly LogEvent[], b: readonly LogEvent[]): readonly LogEvent[] {
  const result = mergeLogs(a, b);
  if (!result.ok) throw new Error(`conflict over ${result.error.ids.join()}`);
  return result.value;
}

test('merging is commutative', async () => {
  await fc.assert(fc.property(threeLogs, ([a, b]) => void expect(union(a, b)).toEqual(union(b, a))));
});

test('merging is associative', async () => {
  await fc.assert(
    fc.property(threeLogs, ([a, b, c]) => void expect(union(union(a, b), c)).toEqual(union(a, union(b, c)))),
  );
});

test('merging is idempotent, and merging an empty log changes nothing', async () => {
  await fc.assert(
    fc.property(threeLogs, ([a, b]) => {
      const mergedLog = union(a, b);
      expect(union(mergedLog, a)).toEqual(mergedLog);
      expect(union(mergedLog, mergedLog)).toEqual(mergedLog);
      expect(union(a, [])).toEqual(a);
    }),
  );
});

test('merging never loses or invents an event', async () => {
  await fc.assert(
    fc.property(threeLogs, ([a, b]) => {
      const ids = new Set([...a, ...b].map(({ id }) => id));
      expect(new Set(union(a, b).map(({ id }) => id))).toEqual(ids);
      expect(union(a, b)).toHaveLength(ids.size);
    }),
  );
});

test('two different events with the same ID are a conflict, whichever log is merged into the other', () => {
  const commonFields = { device: 'a', seq: 1, at: 5, offset: 0, tick: 5, kind: 'conceptKept' };
  const events: LogEvent[] = ['a-1-x', 'a-1-y'].map((id) => ({ ...commonFields, id, concept: 'lease' }));
  const changedEvents = events.map((event) => ({ ...event, concept: 'quorum' }));
  const conflict = { ok: false, error: { kind: 'conflict', ids: ['a-1-x', 'a-1-y'] } };
  expect(mergeLogs(events, changedEvents)).toEqual(conflict);
  expect(mergeLogs(changedEvents, [...events].reverse())).toEqual(conflict);
});
