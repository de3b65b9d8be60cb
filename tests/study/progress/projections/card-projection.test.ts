import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { replayCardHistory } from '#study/progress/memory/replay-history.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { computeDueDay, computeMemoryDigest } from '#study/scheduling/card-schedule.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import {
  replayCardRow,
  buildNextEvent,
  buildNextEvents,
  buildGradeEvent,
  historyArbitrary,
} from '#tests/support/histories.ts';

const DAY_MS = 86_400_000;
const NOON_MS = Date.UTC(2026, 2, 1, 12);
const FIRST_DAY = toStudyDay({ at: NOON_MS, offset: 0 });
const card = 'lease';

/** A log written by one device, with one event a day at noon, beginning on the first of March. */
function log(
  ...bodies: readonly (EventBody | Grade | ((log: readonly LogEvent[], at: number) => EventBody))[]
): LogEvent[] {
  const events: LogEvent[] = [];
  bodies.forEach((body, day) => {
    const at = NOON_MS + day * DAY_MS;
    const made =
      typeof body === 'string'
        ? buildGradeEvent(events, card, body, at)
        : typeof body === 'function'
          ? body(events, at)
          : body;
    events.push(buildNextEvent(events, 'a', made, at));
  });
  return events;
}

function rowOf(events: readonly LogEvent[]): CardRow {
  const row = replayCardRow(events, card);
  if (row === undefined) throw new Error('the card has no row');
  return row;
}

const missed = (confidence: 'sure' | 'guess', at: number, events: readonly LogEvent[] = []): EventBody => {
  const { grade, dueDay: due, memoryBefore, retention } = buildGradeEvent(events, card, 'again', at);
  return {
    kind: 'checkAnswered',
    attempt: 'first',
    module: '5.1',
    item: 'item',
    objective: 'name-it',
    response: { kind: 'single', chosen: 'a' },
    isRight: false,
    score: 0,
    confidence,
    card,
    major: 1,
    outcome: { grade, dueDay: due, memoryBefore, retention },
  };
};

test('a first grade introduces the card', () => {
  const row = rowOf(log('good'));
  expect(row).toMatchObject({
    major: 1,
    introducedDay: FIRST_DAY,
    lastDay: FIRST_DAY,
    reps: 1,
    firstOfDay: [true],
  });
  expect(row.dueDay).toBeGreaterThan(FIRST_DAY);
});

test('a card is due on the promised day if its memory before the grade is still the same', () => {
  const balanced = log('good', (events, at) => ({
    ...buildGradeEvent(events, card, 'good', at),
    dueDay: FIRST_DAY + 12,
  }));
  expect(rowOf(balanced).dueDay).toBe(FIRST_DAY + 12);
});

test('if a merge changed the memory before the grade, the due day is computed again, without balancing the load', () => {
  // Any memory could have promised a week, so only the changed memory speaks against this day.
  const promised = FIRST_DAY + 8;
  const [, second] = log('good', (events, at) => ({ ...buildGradeEvent(events, card, 'easy', at), dueDay: promised }));
  const elsewhere = buildNextEvent([], 'b', buildGradeEvent([], card, 'again', NOON_MS + 1000), NOON_MS + 1000);
  const [first] = log('good');
  const before = rowOf([first as LogEvent, elsewhere]);
  const merged = rowOf([first as LogEvent, second as LogEvent, elsewhere]);
  expect(merged.dueDay).toBe(computeDueDay(fsrs, before, FIRST_DAY + 1, 'easy', 0.9));
  expect(merged.dueDay).not.toBe(promised);
});

test('the row of a card is consistent, whatever was merged', () => {
  fc.assert(
    fc.property(historyArbitrary, ({ all }) => {
      const row = replayCardRow(all, card);
      if (row?.memory == null) return;
      expect(Number.isInteger(row.dueDay)).toBe(true);
      expect(row.memory.stability).toBeGreaterThan(0);
      expect(row.lastDay).toBeGreaterThanOrEqual(row.introducedDay ?? Number.POSITIVE_INFINITY);
      expect(row.firstOfDay.length).toBeLessThanOrEqual(Math.min(3, row.reps));
    }),
  );
});

test('if the clock was set back, no negative time passes, because days are counted from the latest one', () => {
  const events = log('good', 'good');
  const back = NOON_MS - DAY_MS / 4;
  const row = rowOf([...events, ...buildNextEvents(events, 'a', buildGradeEvent(events, card, 'good', back), back)]);
  expect(row).toMatchObject({ reps: 3, lastDay: FIRST_DAY + 1, firstOfDay: [true, true] });
});

test('a higher major revision starts the card again', () => {
  const row = rowOf(log('good', 'good', (events, at) => buildGradeEvent(events, card, 'hard', at, { major: 2 })));
  expect(row).toMatchObject({ major: 2, reps: 1, introducedDay: FIRST_DAY + 2, firstOfDay: [true] });
});

test('a grade for an older major revision does not change the card', () => {
  const newer = log((events, at) => buildGradeEvent(events, card, 'good', at, { major: 2 }));
  const older = buildNextEvent(
    newer,
    'b',
    buildGradeEvent([], card, 'again', NOON_MS + 2 * DAY_MS, { major: 1 }),
    NOON_MS + 2 * DAY_MS,
  );
  expect(rowOf([...newer, older])).toEqual(rowOf(newer));
});

test('a check answer that was sure and wrong introduces its card and puts it first until a review', () => {
  const wrong = log((_, at) => missed('sure', at));
  expect(rowOf(wrong)).toMatchObject({
    isSureAndWrong: true,
    introducedDay: FIRST_DAY,
    dueDay: FIRST_DAY + 1,
  });
  const at = NOON_MS + DAY_MS;
  const recalled = buildNextEvent(wrong, 'a', { ...buildGradeEvent(wrong, card, 'good', at), during: 'recall' }, at);
  expect(rowOf([...wrong, recalled]).isSureAndWrong).toBe(true);
  const reviewed = buildNextEvent(wrong, 'a', buildGradeEvent(wrong, card, 'again', at), at);
  expect(rowOf([...wrong, reviewed]).isSureAndWrong).toBe(false);
});

test('a wrong check answer that was a guess introduces its card, but does not put it first', () => {
  expect(rowOf(log((_, at) => missed('guess', at)))).toMatchObject({
    isSureAndWrong: false,
    reps: 1,
    firstOfDay: [false],
  });
});

test('the first grade of each of the last three days is kept', () => {
  const events = log('again', 'good', 'again', 'good', 'hard');
  const sameDay = NOON_MS + 4 * DAY_MS + 1000;
  events.push(buildNextEvent(events, 'a', buildGradeEvent(events, card, 'again', sameDay), sameDay));
  expect(rowOf(events).firstOfDay).toEqual([false, true, true]);
});

test('the row of a card does not grow with the number of grades, beyond the 30 answers for the chart', () => {
  const events = log(...Array.from({ length: 50 }, () => 'good' as const));
  const bytes = (count: number) => JSON.stringify({ ...rowOf(events.slice(0, count)), firstAnswers: [] }).length;
  expect(rowOf(events).firstAnswers).toHaveLength(30);
  expect(bytes(50)).toBeLessThan(bytes(5) + 20);
});

test('a miss is remembered until the card is graded on another day', () => {
  const events = log('again');
  events.push(buildNextEvent(events, 'a', buildGradeEvent(events, card, 'good', NOON_MS + 1000), NOON_MS + 1000));
  expect(rowOf(events)).toMatchObject({ isMissedOnLastDay: true, daysKnown: 0 });
  expect(rowOf(log('again', 'good'))).toMatchObject({ isMissedOnLastDay: false, daysKnown: 1 });
});

test('a history includes the answers in checks, and is limited to the latest grades', () => {
  const historyOf = (events: readonly LogEvent[]) => replayCardHistory(card, events, [], fsrs);
  expect(historyOf(log(missed('guess', NOON_MS), 'hard'))).toMatchObject([{ grade: 'again' }, { grade: 'hard' }]);
  const long = historyOf(log(...Array.from({ length: 30 }, () => 'good' as const)));
  expect(long).toHaveLength(24);
  expect(long.at(-1)?.day).toBe(FIRST_DAY + 29);
});

test('a reset card is new again, but keeps the wording that the learner gave it', () => {
  const reworded: EventBody = { kind: 'cardReworded', card, prompt: 'Why?', answer: 'So.' };
  const row = rowOf(log('good', reworded, { kind: 'cardReset', card }));
  expect(row).toMatchObject({
    memory: null,
    dueDay: null,
    lastDay: null,
    reps: 0,
    reworded: { prompt: 'Why?', answer: 'So.' },
  });
  expect(computeMemoryDigest(row)).toBe(
    computeMemoryDigest({ card, memory: null, lastDay: null, latestDay: null, reps: 0 }),
  );
});

test('saving an empty text restores the wording of the course', () => {
  const reworded: EventBody = { kind: 'cardReworded', card, prompt: 'Why?', answer: 'So.' };
  expect(rowOf(log(reworded, { ...reworded, prompt: '', answer: '' })).reworded).toBeNull();
});

test('a text that is longer than anybody would type on a card is cut, so that a malicious file cannot freeze a screen', () => {
  const endless: EventBody = { kind: 'cardReworded', card, prompt: 'x'.repeat(96_000), answer: 'So.' };
  expect(rowOf(log(endless)).reworded).toEqual({ prompt: 'x'.repeat(5000), answer: 'So.', major: 0 });
});

test('a resumed card is neither suspended nor buried', () => {
  const away = log({ kind: 'cardSuspended', card }, { kind: 'cardBuried', card, until: FIRST_DAY + 9 });
  expect(rowOf(away)).toMatchObject({ isSuspended: true, buriedUntil: FIRST_DAY + 9 });
  const at = NOON_MS + 2 * DAY_MS;
  expect(rowOf([...away, buildNextEvent(away, 'a', { kind: 'cardResumed', card }, at)])).toMatchObject({
    isSuspended: false,
    buriedUntil: null,
  });
});

test('the study day of a grade depends on the time zone in which it was given, not on where it is looked at', () => {
  const lateInTokyo = Date.UTC(2026, 2, 1, 18, 30);
  const day = (offset: number) =>
    rowOf([buildNextEvent([], 'a', buildGradeEvent([], card, 'again', lateInTokyo, { offset }), lateInTokyo, offset)])
      .lastDay;
  expect(day(540)).toBe(FIRST_DAY);
  expect(day(600)).toBe(FIRST_DAY + 1);
  expect(day(-480)).toBe(FIRST_DAY);
});

test('no row depends on the time zone of the device that replays it', () => {
  const home = process.env['TZ'];
  fc.assert(
    fc.property(historyArbitrary, ({ all }) => {
      const rows = ['Pacific/Kiritimati', 'America/Los_Angeles'].map((zone) => {
        process.env['TZ'] = zone;
        return replayCardRow(all, card);
      });
      expect(rows[0]).toEqual(rows[1]);
    }),
    { numRuns: 20 },
  );
  if (home === undefined) delete process.env['TZ'];
  else process.env['TZ'] = home;
});

/** The row after a Good on each of these days, counted from the first of March by the clock of the device. */
function afterGoodOn(...days: readonly number[]): CardRow {
  const events: LogEvent[] = [];
  for (const at of days.map((day) => NOON_MS + day * DAY_MS)) {
    events.push(...buildNextEvents(events, 'a', buildGradeEvent(events, card, 'good', at), at));
  }
  return rowOf(events);
}

test.each([[[365]], [[365, 366, 370]], [[30]], [[9]]])(
  'an interval that was earned on days %j of a wrong clock ends with the first grade after the clock is corrected',
  (falseDays) => {
    const row = afterGoodOn(0, 2, ...falseDays, 3);
    expect(row.memory).toEqual(afterGoodOn(0, 2, 3).memory);
    expect(row.dueDay).toBeLessThan(FIRST_DAY + 30);
  },
);

test('a clock that falls back to before the last pause takes nothing from a memory', () => {
  const earned = afterGoodOn(0, 2, 14, 60).memory?.stability ?? Infinity;
  expect(afterGoodOn(0, 2, 14, 60, -300).memory?.stability).toBeGreaterThanOrEqual(earned);
});

test('a due day that had passed when the grade was given is computed anew', () => {
  const late = buildNextEvent([], 'a', buildGradeEvent([], card, 'good', NOON_MS), NOON_MS + 3 * DAY_MS);
  expect(rowOf([late]).dueDay).toBe(FIRST_DAY + 5);
});
