import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { EventHead, LogEvent } from '#study/progress/log/event.ts';
import {
  findClockCorrections,
  formatEventId,
  sortEvents,
  getMaxTick,
  parseEventId,
  computeNextTick,
} from '#study/progress/log/event-order.ts';
import { shuffledEventsArbitrary, buildNextEvents, historyArbitrary } from '#tests/support/histories.ts';

const DAY_MS = 86_400_000;
const YEAR_MS = 365 * DAY_MS;
const NOW_MS = Date.UTC(2026, 2, 1, 12);

/** Logs that no store would write. Their ticks are arbitrary, and a correction may name any event, even itself. */
const hostileLogs: fc.Arbitrary<readonly LogEvent[]> = fc
  .uniqueArray(
    fc.record({
      device: fc.constantFrom('a', 'b', 'c'),
      seq: fc.integer({ min: 1, max: 6 }),
      nonce: fc.constantFrom('x', 'y'),
      tick: fc.nat(12),
      seen: fc.option(
        fc.array(fc.record({ device: fc.constantFrom('a', 'b', 'c'), seq: fc.nat(7) }), { maxLength: 3 }),
      ),
    }),
    { selector: formatEventId, maxLength: 14 },
  )
  .map((events) =>
    events.map(({ nonce, seen, ...head }) => ({
      id: formatEventId({ ...head, nonce }),
      at: head.tick,
      offset: 0,
      ...head,
      ...(seen === null ? { kind: 'cardSung' } : { kind: 'clockCorrected', seen }),
    })),
  );

/**
 * A slow and simple version of `inOrder` that follows the definition. A correction moves every event that it had seen
 * and that has a later tick. So an event is sorted by the list of corrections that move it, followed by its own place.
 */
function byDefinition(log: readonly LogEvent[]): readonly LogEvent[] {
  type SortKey = readonly (readonly [tick: number, rank: number, name: string, seq: number, id: string])[];
  const sortKeyOf = (event: LogEvent): SortKey => {
    const moving = findClockCorrections(log).filter(
      ({ tick, seen }) => tick < event.tick && (seen.get(event.device) ?? 0) >= event.seq,
    );
    const places = moving.map(({ tick, name }) => [tick, 1, name, 0, ''] as const);
    return [...places, [event.tick, 0, event.device, event.seq, event.id] as const].sort(compareValues);
  };
  const placed = log.map((event) => ({ event, target: sortKeyOf(event) }));
  return placed.sort((one, other) => compareValues(one.target, other.target)).map(({ event }) => event);
}

/** Compares numbers by size, texts by code unit, and lists by the first item that differs. */
function compareValues(one: unknown, other: unknown): number {
  if (!Array.isArray(one) || !Array.isArray(other)) {
    if (one === other) return 0;
    return (one as number) < (other as number) ? -1 : 1;
  }
  for (let index = 0; index < Math.min(one.length, other.length); index++) {
    const difference = compareValues(one[index], other[index]);
    if (difference !== 0) return difference;
  }
  return one.length - other.length;
}

test('a new event sorts after everything in the log of its device, whatever the clock says', () => {
  fc.assert(
    fc.property(
      fc.oneof(
        historyArbitrary.map(({ logs }) => logs[0] ?? []),
        hostileLogs,
      ),
      fc.nat(2 * NOW_MS),
      (log, at) => {
        const added = buildNextEvents(log, 'a', { kind: 'conceptKept', concept: 'lease' }, at);
        const event = added.at(-1);
        expect(sortEvents([...log, ...added]).at(-1)).toBe(event);
        expect(event?.tick).toBeGreaterThanOrEqual(at);
        expect(event?.tick).toBeLessThanOrEqual(getMaxTick(at));
      },
    ),
  );
});

test('all events that a device knew when it wrote an event stay before that event, however wrong the clocks were', () => {
  fc.assert(
    fc.property(historyArbitrary, ({ all, known }) => {
      const index = new Map(sortEvents(all).map((event, index) => [event, index]));
      for (const [event, earlier] of known) {
        if (event.kind === 'clockCorrected') continue;
        for (const one of earlier) expect(index.get(one)).toBeLessThan(index.get(event) ?? 0);
      }
    }),
  );
});

test('a correction keeps the order of everything before it', () => {
  fc.assert(
    fc.property(hostileLogs, fc.nat(12), (log, at) => {
      const added = buildNextEvents(log, 'd', { kind: 'conceptKept', concept: 'lease' }, at);
      expect(sortEvents([...log, ...added]).filter((event) => log.includes(event))).toEqual(sortEvents(log));
    }),
  );
});

test('the order is total and does not depend on the order of arrival, even with malicious corrections', () => {
  fc.assert(
    fc.property(fc.oneof(shuffledEventsArbitrary, hostileLogs), (events) => {
      const byId = [...events].sort((one, other) => (one.id < other.id ? -1 : 1));
      expect(sortEvents(events)).toEqual(sortEvents(byId));
      expect(sortEvents(events)).toEqual(byDefinition(events));
    }),
  );
});

test('part of a log is sorted in the same order as the whole log, if all corrections are known', () => {
  fc.assert(
    fc.property(hostileLogs, fc.func(fc.boolean()), (log, isIn) => {
      const part = log.filter((event) => isIn(event.id));
      expect(sortEvents(part, findClockCorrections(log))).toEqual(
        sortEvents(log).filter((event) => part.includes(event)),
      );
    }),
  );
});

test('if the clock is corrected more than once, events stay in the order in which they were written', () => {
  const log: LogEvent[] = [];
  const times = [NOW_MS + 10 * YEAR_MS, NOW_MS + YEAR_MS, NOW_MS, NOW_MS + 1000, NOW_MS - YEAR_MS, NOW_MS + 2000];
  for (const [index, at] of times.entries()) {
    log.push(...buildNextEvents(log, 'a', { kind: 'conceptKept', concept: `concept-${index}` }, at));
  }
  const concepts = sortEvents(log).flatMap((event) => ('concept' in event ? [event.concept] : []));
  expect(concepts).toEqual(times.map((_, index) => `concept-${index}`));
  expect(findClockCorrections(log)).toHaveLength(3);
});

test('a clock that is less than a day behind the log needs no correction', () => {
  const kept = { kind: 'conceptKept', concept: 'lease' } as const;
  const [first] = buildNextEvents([], 'a', kept, NOW_MS);
  if (first === undefined) throw new Error('nothing was written');
  expect(buildNextEvents([first], 'b', kept, NOW_MS - DAY_MS)).toMatchObject([{ tick: NOW_MS + 1 }]);
  expect(buildNextEvents([first], 'b', kept, NOW_MS - DAY_MS - 1)).toMatchObject([
    { kind: 'clockCorrected', tick: NOW_MS - DAY_MS - 1, seen: [{ device: 'a', seq: 1 }] },
    { kind: 'conceptKept', tick: NOW_MS - DAY_MS },
  ]);
});

test('if a correction names more devices than fit in one event, it is split into several events that count as one', () => {
  const log = Array.from({ length: 2500 }, (_, index): LogEvent => {
    const device = `d${(index * 7919) % 2500}`;
    const tick = NOW_MS + YEAR_MS + index;
    return { id: `${device}-1-x`, device, seq: 1, at: tick, offset: 0, tick, kind: 'conceptKept', concept: 'lease' };
  });
  const added = buildNextEvents(log, 'a', { kind: 'conceptDropped', concept: 'lease' }, NOW_MS);
  expect(added).toHaveLength(4);
  expect(sortEvents([...added, ...log]).filter(({ kind }) => kind !== 'clockCorrected')).toEqual([
    ...log,
    added.at(-1),
  ]);
});

test('events with the same tick are sorted by device, then by seq, then by nonce', () => {
  const event = (device: string, seq: number, nonce: string): EventHead & { readonly kind: string } => ({
    id: formatEventId({ device, seq, nonce }),
    device,
    seq,
    tick: 1,
    at: 1,
    offset: 0,
    kind: 'cardSung',
  });
  const sorted = [event('a', 10, 'x'), event('b', 9, 'x'), event('b', 9, 'y'), event('b', 10, 'a')];
  expect(sortEvents([...sorted].reverse())).toEqual(sorted);
  expect(sortEvents([{ ...event('z', 1, 'x'), tick: 0 }, ...sorted])[0]?.device).toBe('z');
  expect(computeNextTick(sorted, [])).toBe(2);
  expect(computeNextTick([], [])).toBe(0);
});

test('parsing an event id gives back the parts that it was made from', () => {
  const token = fc.stringMatching(/^[0-9a-z]{1,12}$/);
  fc.assert(
    fc.property(token, fc.integer({ min: 1, max: 1e14 }), token, (device, seq, nonce) => {
      expect(parseEventId(formatEventId({ device, seq, nonce }))).toEqual({ device, seq, nonce });
    }),
  );
});

test.each(['', 'a', 'a-1', 'a-0-b', 'a-01-b', 'a-1-b-c', 'A-1-b', 'a--1-b', 'a-1-b\n'])(
  '%j is not an event id',
  (text) => {
    expect(parseEventId(text)).toBeNull();
  },
);
