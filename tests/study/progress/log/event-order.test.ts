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

/**
 * Logs that no store would ever write. Their ticks are arbitrary, and a clock correction can refer to any event, even
 * itself. `cardSung` is a made-up event kind.
 */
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
    events.map(({ nonce, seen, ...commonFields }) => ({
      id: formatEventId({ ...commonFields, nonce }),
      at: commonFields.tick,
      offset: 0,
      ...commonFields,
      ...(seen === null ? { kind: 'cardSung' } : { kind: 'clockCorrected', seen }),
    })),
  );

/**
 * A slow, simple reference implementation of `sortEvents` that follows the definition. A correction moves every event
 * that it had seen and that has a later tick. So an event's sort key is the list of corrections that move it, followed
 * by its own position.
 */
function sortByDefinition(log: readonly LogEvent[]): readonly LogEvent[] {
  /** Each entry is an event or a correction. At the same tick, `rank` puts events (0) before corrections (1). */
  type SortKey = readonly (readonly [tick: number, rank: number, name: string, seq: number, id: string])[];
  const buildSortKey = (event: LogEvent): SortKey => {
    const movingCorrections = findClockCorrections(log).filter(
      ({ tick, seen }) => tick < event.tick && (seen.get(event.device) ?? 0) >= event.seq,
    );
    const correctionKeys = movingCorrections.map(({ tick, name }) => [tick, 1, name, 0, ''] as const);
    return [...correctionKeys, [event.tick, 0, event.device, event.seq, event.id] as const].sort(compareValues);
  };
  const keyedEvents = log.map((event) => ({ event, target: buildSortKey(event) }));
  return keyedEvents.sort((a, b) => compareValues(a.target, b.target)).map(({ event }) => event);
}

/** Compares numbers by value, strings by code unit, and arrays by the first item that differs. */
function compareValues(a: unknown, b: unknown): number {
  if (!Array.isArray(a) || !Array.isArray(b)) {
    if (a === b) return 0;
    return (a as number) < (b as number) ? -1 : 1;
  }
  for (let index = 0; index < Math.min(a.length, b.length); index++) {
    const difference = compareValues(a[index], b[index]);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

test('a new event sorts after everything in its device’s log, whatever the clock says', async () => {
  await fc.assert(
    fc.property(
      fc.oneof(
        historyArbitrary.map(({ logs }) => logs[0] ?? []),
        hostileLogs,
      ),
      fc.nat(2 * NOW_MS),
      (log, timeMs) => {
        const newEvents = buildNextEvents(log, 'a', { kind: 'conceptKept', concept: 'lease' }, timeMs);
        const event = newEvents.at(-1);
        expect(sortEvents([...log, ...newEvents]).at(-1)).toBe(event);
        expect(event?.tick).toBeGreaterThanOrEqual(timeMs);
        expect(event?.tick).toBeLessThanOrEqual(getMaxTick(timeMs));
      },
    ),
  );
});

test('every event that a device had when it wrote an event sorts before that event, however wrong the clocks were', async () => {
  await fc.assert(
    fc.property(historyArbitrary, ({ all, logsBeforeEvent }) => {
      const positions = new Map(sortEvents(all).map((event, index) => [event, index]));
      for (const [event, earlierEvents] of logsBeforeEvent) {
        if (event.kind === 'clockCorrected') continue;
        for (const earlierEvent of earlierEvents) {
          expect(positions.get(earlierEvent)).toBeLessThan(positions.get(event) ?? 0);
        }
      }
    }),
  );
});

test('a correction keeps the order of everything before it', async () => {
  await fc.assert(
    fc.property(hostileLogs, fc.nat(12), (log, timeMs) => {
      const newEvents = buildNextEvents(log, 'd', { kind: 'conceptKept', concept: 'lease' }, timeMs);
      expect(sortEvents([...log, ...newEvents]).filter((event) => log.includes(event))).toEqual(sortEvents(log));
    }),
  );
});

test('the order is total and doesn’t depend on the order of arrival, even with malicious corrections', async () => {
  await fc.assert(
    fc.property(fc.oneof(shuffledEventsArbitrary, hostileLogs), (events) => {
      const eventsById = [...events].sort((a, b) => (a.id < b.id ? -1 : 1));
      expect(sortEvents(events)).toEqual(sortEvents(eventsById));
      expect(sortEvents(events)).toEqual(sortByDefinition(events));
    }),
  );
});

test('a subset of a log sorts in the same order as the whole log, if all corrections are known', async () => {
  await fc.assert(
    fc.property(hostileLogs, fc.func(fc.boolean()), (log, isInSubset) => {
      const subset = log.filter((event) => isInSubset(event.id));
      expect(sortEvents(subset, findClockCorrections(log))).toEqual(
        sortEvents(log).filter((event) => subset.includes(event)),
      );
    }),
  );
});

test('if the clock is corrected more than once, events stay in the order in which they were written', () => {
  const log: LogEvent[] = [];
  const times = [NOW_MS + 10 * YEAR_MS, NOW_MS + YEAR_MS, NOW_MS, NOW_MS + 1000, NOW_MS - YEAR_MS, NOW_MS + 2000];
  for (const [index, timeMs] of times.entries()) {
    log.push(...buildNextEvents(log, 'a', { kind: 'conceptKept', concept: `concept-${index}` }, timeMs));
  }
  const concepts = sortEvents(log).flatMap((event) => ('concept' in event ? [event.concept] : []));
  expect(concepts).toEqual(times.map((_, index) => `concept-${index}`));
  // The clock goes back by more than a day three times.
  expect(findClockCorrections(log)).toHaveLength(3);
});

test('a clock that is less than a day behind the log needs no correction', () => {
  const body = { kind: 'conceptKept', concept: 'lease' } as const;
  const [firstEvent] = buildNextEvents([], 'a', body, NOW_MS);
  if (firstEvent === undefined) throw new Error('nothing was written');
  expect(buildNextEvents([firstEvent], 'b', body, NOW_MS - DAY_MS)).toMatchObject([{ tick: NOW_MS + 1 }]);
  expect(buildNextEvents([firstEvent], 'b', body, NOW_MS - DAY_MS - 1)).toMatchObject([
    { kind: 'clockCorrected', tick: NOW_MS - DAY_MS - 1, seen: [{ device: 'a', seq: 1 }] },
    { kind: 'conceptKept', tick: NOW_MS - DAY_MS },
  ]);
});

test('a correction that lists more devices than fit in one event is split into several events that count as one', () => {
  const log = Array.from({ length: 2500 }, (_, index): LogEvent => {
    // Multiplying by a prime shuffles the device names, so their order differs from the order of the ticks.
    const device = `d${(index * 7919) % 2500}`;
    const tick = NOW_MS + YEAR_MS + index;
    return { id: `${device}-1-x`, device, seq: 1, at: tick, offset: 0, tick, kind: 'conceptKept', concept: 'lease' };
  });
  const newEvents = buildNextEvents(log, 'a', { kind: 'conceptDropped', concept: 'lease' }, NOW_MS);
  // A correction event lists at most 1,000 devices, so there are three of them, followed by the event itself.
  expect(newEvents).toHaveLength(4);
  expect(sortEvents([...newEvents, ...log]).filter(({ kind }) => kind !== 'clockCorrected')).toEqual([
    ...log,
    newEvents.at(-1),
  ]);
});

test('events with the same tick are sorted by device, then by seq, then by nonce', () => {
  const buildEvent = (device: string, seq: number, nonce: string): EventHead & { readonly kind: string } => ({
    id: formatEventId({ device, seq, nonce }),
    device,
    seq,
    tick: 1,
    at: 1,
    offset: 0,
    kind: 'cardSung',
  });
  const sortedEvents = [
    buildEvent('a', 10, 'x'),
    buildEvent('b', 9, 'x'),
    buildEvent('b', 9, 'y'),
    buildEvent('b', 10, 'a'),
  ];
  expect(sortEvents([...sortedEvents].reverse())).toEqual(sortedEvents);
  expect(sortEvents([{ ...buildEvent('z', 1, 'x'), tick: 0 }, ...sortedEvents])[0]?.device).toBe('z');
  expect(computeNextTick(sortedEvents, [])).toBe(2);
  expect(computeNextTick([], [])).toBe(0);
});

test('parsing an event ID gives back the parts that it was made from', async () => {
  const token = fc.stringMatching(/^[0-9a-z]{1,12}$/);
  await fc.assert(
    fc.property(token, fc.integer({ min: 1, max: 1e14 }), token, (device, seq, nonce) => {
      expect(parseEventId(formatEventId({ device, seq, nonce }))).toEqual({ device, seq, nonce });
    }),
  );
});

test.each(['', 'a', 'a-1', 'a-0-b', 'a-01-b', 'a-1-b-c', 'A-1-b', 'a--1-b', 'a-1-b\n'])(
  '%j isn’t a valid event ID',
  (text) => {
    expect(parseEventId(text)).toBeNull();
  },
);
