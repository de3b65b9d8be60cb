import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { replayLog, replayInSlices, replaySubject } from '#study/progress/projections/replay.ts';
import { parseSubject, getEventSubjects } from '#study/progress/projections/subjects.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { grades } from '#study/scheduling/memory.ts';
import { findClockCorrections, sortEvents } from '#study/progress/log/event-order.ts';
import {
  shuffledEventsArbitrary,
  buildNextEvent,
  buildGradeEvent,
  historyArbitrary,
} from '#tests/support/histories.ts';

const rowsOf = (events: readonly LogEvent[]) => replayLog(events, fsrs);

test('the rows do not depend on the order in which the events arrived', () => {
  fc.assert(
    fc.property(shuffledEventsArbitrary, (events) => void expect(rowsOf(events)).toEqual(rowsOf(sortEvents(events)))),
  );
});

test('replaying only the events of one subject gives the same row as replaying the whole log', () => {
  fc.assert(
    fc.property(shuffledEventsArbitrary, (events) => {
      const whole = replayLog(events, fsrs);
      for (const subject of new Set(events.flatMap(getEventSubjects))) {
        const { kind, key } = parseSubject(subject);
        const own = events.filter((event) => getEventSubjects(event).includes(subject));
        expect(replaySubject(kind, key, own, findClockCorrections(events), fsrs)).toEqual(whole.get(subject));
      }
    }),
  );
});

test('undoing a grade restores every row exactly, including the due day', () => {
  fc.assert(
    fc.property(historyArbitrary, fc.constantFrom(...grades), ({ logs: [log = []] }, grade) => {
      const at = 1 + Math.max(Date.UTC(2026, 6, 1), ...log.map((event) => event.tick));
      const graded = buildNextEvent(log, 'device0', buildGradeEvent(log, 'lease', grade, at, { major: 2 }), at);
      const undo = {
        kind: 'gradeUndone',
        target: graded.id,
        card: 'lease',
        day: Math.floor((at - 4 * 3_600_000) / 86_400_000),
      } as const;
      const after = [...log, graded];
      expect(rowsOf(after)).not.toEqual(rowsOf(log));
      expect(rowsOf([...after, buildNextEvent(after, 'device0', undo, at + 5000)])).toEqual(rowsOf(log));
    }),
  );
});

test('an undo works even if it sorts before the grade that it undoes', () => {
  const graded = buildNextEvent([], 'a', buildGradeEvent([], 'lease', 'good', 1e12), 1e12);
  const day = Math.floor((1e12 - 4 * 3_600_000) / 86_400_000);
  const undo = buildNextEvent([], 'b', { kind: 'gradeUndone', target: graded.id, card: 'lease', day }, 5e11);
  expect(rowsOf([undo, graded])).toEqual(new Map());
});

test('an undo that names the wrong card or day changes nothing', () => {
  const graded = buildNextEvent([], 'a', buildGradeEvent([], 'lease', 'good', 1e12), 1e12);
  const day = Math.floor((1e12 - 4 * 3_600_000) / 86_400_000);
  for (const wrong of [
    { card: 'quorum', day },
    { card: 'lease', day: day + 1 },
  ]) {
    const undo = buildNextEvent([graded], 'a', { kind: 'gradeUndone', target: graded.id, ...wrong }, 1e12 + 1);
    expect(rowsOf([graded, undo])).toEqual(rowsOf([graded]));
  }
});

test('a replay skips events of kinds that only a newer version knows', () => {
  const unknown = { id: 'a-1-n', device: 'a', seq: 1, at: 1, offset: 0, tick: 1, kind: 'cardSung', card: 'lease' };
  const named = { ...unknown, id: 'a-2-n', kind: 'toString' };
  expect(rowsOf([unknown, named])).toEqual(new Map());
});

test('a replay in slices reports how far it is, and ends with the same rows', () => {
  const log: ProgressEvent[] = [];
  for (let at = 1; at <= 10; at++) {
    log.push(buildNextEvent(log, 'a', { kind: 'sectionReached', section: 'leases', module: '5.2', screen: at }, at));
  }
  const slices = replayInSlices(log, fsrs, 4);
  expect(slices.next()).toEqual({ done: false, value: 4 });
  expect(slices.next()).toEqual({ done: false, value: 8 });
  expect(slices.next().value).toEqual(replayLog(log, fsrs));
});
