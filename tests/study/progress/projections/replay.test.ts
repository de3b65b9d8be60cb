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

const replayRows = (events: readonly LogEvent[]) => replayLog(events, fsrs);

test('the rows don’t depend on the order in which the events arrived', async () => {
  await fc.assert(
    fc.property(
      shuffledEventsArbitrary,
      (events) => void expect(replayRows(events)).toEqual(replayRows(sortEvents(events))),
    ),
  );
});

test('replaying only the events of one subject gives the same row as replaying the whole log', async () => {
  await fc.assert(
    fc.property(shuffledEventsArbitrary, (events) => {
      const allRows = replayLog(events, fsrs);
      for (const subject of new Set(events.flatMap(getEventSubjects))) {
        const { kind, key } = parseSubject(subject);
        const subjectEvents = events.filter((event) => getEventSubjects(event).includes(subject));
        expect(replaySubject(kind, key, subjectEvents, findClockCorrections(events), fsrs)).toEqual(
          allRows.get(subject),
        );
      }
    }),
  );
});

test('undoing a grade restores every row exactly, including the due day', async () => {
  await fc.assert(
    fc.property(historyArbitrary, fc.constantFrom(...grades), ({ logs: [log = []] }, grade) => {
      const timeMs = 1 + Math.max(Date.UTC(2026, 6, 1), ...log.map((event) => event.tick));
      const gradeEvent = buildNextEvent(
        log,
        'device0',
        buildGradeEvent(log, 'lease', grade, timeMs, { major: 2 }),
        timeMs,
      );
      const undo = {
        kind: 'gradeUndone',
        target: gradeEvent.id,
        card: 'lease',
        // The study day starts at 04:00.
        day: Math.floor((timeMs - 4 * 3_600_000) / 86_400_000),
      } as const;
      const logWithGrade = [...log, gradeEvent];
      expect(replayRows(logWithGrade)).not.toEqual(replayRows(log));
      expect(replayRows([...logWithGrade, buildNextEvent(logWithGrade, 'device0', undo, timeMs + 5000)])).toEqual(
        replayRows(log),
      );
    }),
  );
});

test('an undo works even if it sorts before the grade that it undoes', () => {
  const gradeEvent = buildNextEvent([], 'a', buildGradeEvent([], 'lease', 'good', 1e12), 1e12);
  // The study day starts at 04:00.
  const day = Math.floor((1e12 - 4 * 3_600_000) / 86_400_000);
  const undo = buildNextEvent([], 'b', { kind: 'gradeUndone', target: gradeEvent.id, card: 'lease', day }, 5e11);
  expect(replayRows([undo, gradeEvent])).toEqual(new Map());
});

test('an undo that names the wrong card or day changes nothing', () => {
  const gradeEvent = buildNextEvent([], 'a', buildGradeEvent([], 'lease', 'good', 1e12), 1e12);
  // The study day starts at 04:00.
  const day = Math.floor((1e12 - 4 * 3_600_000) / 86_400_000);
  for (const wrongFields of [
    { card: 'quorum', day },
    { card: 'lease', day: day + 1 },
  ]) {
    const undo = buildNextEvent(
      [gradeEvent],
      'a',
      { kind: 'gradeUndone', target: gradeEvent.id, ...wrongFields },
      1e12 + 1,
    );
    expect(replayRows([gradeEvent, undo])).toEqual(replayRows([gradeEvent]));
  }
});

test('a replay skips event kinds that only a newer version knows about', () => {
  const unknownEvent = { id: 'a-1-n', device: 'a', seq: 1, at: 1, offset: 0, tick: 1, kind: 'cardSung', card: 'lease' };
  const prototypeKeyEvent = { ...unknownEvent, id: 'a-2-n', kind: 'toString' };
  expect(replayRows([unknownEvent, prototypeKeyEvent])).toEqual(new Map());
});

test('a replay in slices reports its progress, and ends with the same rows', () => {
  const log: ProgressEvent[] = [];
  for (let step = 1; step <= 10; step++) {
    log.push(
      buildNextEvent(log, 'a', { kind: 'sectionReached', section: 'leases', module: '5.2', screen: step }, step),
    );
  }
  const slices = replayInSlices(log, fsrs, 4);
  expect(slices.next()).toEqual({ done: false, value: 4 });
  expect(slices.next()).toEqual({ done: false, value: 8 });
  expect(slices.next().value).toEqual(replayLog(log, fsrs));
});
