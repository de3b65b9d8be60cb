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

/**
 * Builds one device's log, with one event a day at noon, starting on 1 March. Each argument is an event body, a grade
 * for the card, or a function that builds a body from the log so far.
 */
function buildLog(
  ...bodies: readonly (EventBody | Grade | ((log: readonly LogEvent[], timeMs: number) => EventBody))[]
): LogEvent[] {
  const events: LogEvent[] = [];
  bodies.forEach((body, day) => {
    const timeMs = NOON_MS + day * DAY_MS;
    const eventBody =
      typeof body === 'string'
        ? buildGradeEvent(events, card, body, timeMs)
        : typeof body === 'function'
          ? body(events, timeMs)
          : body;
    events.push(buildNextEvent(events, 'a', eventBody, timeMs));
  });
  return events;
}

function replayRow(events: readonly LogEvent[]): CardRow {
  const row = replayCardRow(events, card);
  if (row === undefined) throw new Error('the card has no row');
  return row;
}

const buildWrongCheckAnswer = (
  confidence: 'sure' | 'guess',
  timeMs: number,
  events: readonly LogEvent[] = [],
): EventBody => {
  const { grade, dueDay, memoryBefore, retention } = buildGradeEvent(events, card, 'again', timeMs);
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
    outcome: { grade, dueDay, memoryBefore, retention },
  };
};

test('a first grade introduces the card', () => {
  const row = replayRow(buildLog('good'));
  expect(row).toMatchObject({
    major: 1,
    introducedDay: FIRST_DAY,
    lastDay: FIRST_DAY,
    reps: 1,
    firstOfDay: [true],
  });
  expect(row.dueDay).toBeGreaterThan(FIRST_DAY);
});

test('a card is due on the day that the grade button promised, if its memory before the grade hasn’t changed', () => {
  const loadBalancedLog = buildLog('good', (events, timeMs) => ({
    ...buildGradeEvent(events, card, 'good', timeMs),
    dueDay: FIRST_DAY + 12,
  }));
  expect(replayRow(loadBalancedLog).dueDay).toBe(FIRST_DAY + 12);
});

test('if a merge changed the memory before a grade, the due day is recomputed without load balancing', () => {
  // An interval of a week is plausible for any memory, so only the changed memory can invalidate this due day.
  const promisedDay = FIRST_DAY + 8;
  const [, secondGrade] = buildLog('good', (events, timeMs) => ({
    ...buildGradeEvent(events, card, 'easy', timeMs),
    dueDay: promisedDay,
  }));
  const otherDeviceGrade = buildNextEvent([], 'b', buildGradeEvent([], card, 'again', NOON_MS + 1000), NOON_MS + 1000);
  const [firstGrade] = buildLog('good');
  const rowBeforeSecondGrade = replayRow([firstGrade as LogEvent, otherDeviceGrade]);
  const mergedRow = replayRow([firstGrade as LogEvent, secondGrade as LogEvent, otherDeviceGrade]);
  expect(mergedRow.dueDay).toBe(computeDueDay(fsrs, rowBeforeSecondGrade, FIRST_DAY + 1, 'easy', 0.9));
  expect(mergedRow.dueDay).not.toBe(promisedDay);
});

test('a card’s row is consistent, whatever was merged', async () => {
  await fc.assert(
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
  const events = buildLog('good', 'good');
  const earlierMs = NOON_MS - DAY_MS / 4;
  const row = replayRow([
    ...events,
    ...buildNextEvents(events, 'a', buildGradeEvent(events, card, 'good', earlierMs), earlierMs),
  ]);
  expect(row).toMatchObject({ reps: 3, lastDay: FIRST_DAY + 1, firstOfDay: [true, true] });
});

test('a higher major revision restarts the card', () => {
  const row = replayRow(
    buildLog('good', 'good', (events, timeMs) => buildGradeEvent(events, card, 'hard', timeMs, { major: 2 })),
  );
  expect(row).toMatchObject({ major: 2, reps: 1, introducedDay: FIRST_DAY + 2, firstOfDay: [true] });
});

test('a grade for an older major revision only counts towards mastery', () => {
  const newRevisionLog = buildLog((events, timeMs) => buildGradeEvent(events, card, 'good', timeMs, { major: 2 }));
  const oldRevisionGrade = buildNextEvent(
    newRevisionLog,
    'b',
    buildGradeEvent([], card, 'again', NOON_MS + 2 * DAY_MS, { major: 1 }),
    NOON_MS + 2 * DAY_MS,
  );
  const row = replayRow([...newRevisionLog, oldRevisionGrade]);
  expect(row).toEqual({ ...replayRow(newRevisionLog), learning: row?.learning });
});

test('a confident but wrong check answer introduces its card, and puts it first until it’s graded in a review', () => {
  const wrongAnswerLog = buildLog((_, timeMs) => buildWrongCheckAnswer('sure', timeMs));
  expect(replayRow(wrongAnswerLog)).toMatchObject({
    isSureAndWrong: true,
    introducedDay: FIRST_DAY,
    dueDay: FIRST_DAY + 1,
  });
  const timeMs = NOON_MS + DAY_MS;
  const recallGrade = buildNextEvent(
    wrongAnswerLog,
    'a',
    { ...buildGradeEvent(wrongAnswerLog, card, 'good', timeMs), during: 'recall' },
    timeMs,
  );
  expect(replayRow([...wrongAnswerLog, recallGrade]).isSureAndWrong).toBe(true);
  const reviewGrade = buildNextEvent(
    wrongAnswerLog,
    'a',
    buildGradeEvent(wrongAnswerLog, card, 'again', timeMs),
    timeMs,
  );
  expect(replayRow([...wrongAnswerLog, reviewGrade]).isSureAndWrong).toBe(false);
});

test('a wrong check answer that was a guess introduces its card, but doesn’t put it first', () => {
  expect(replayRow(buildLog((_, timeMs) => buildWrongCheckAnswer('guess', timeMs)))).toMatchObject({
    isSureAndWrong: false,
    reps: 1,
    firstOfDay: [false],
  });
});

test('the first grade of each of the last three days is kept', () => {
  const events = buildLog('again', 'good', 'again', 'good', 'hard');
  const sameDayMs = NOON_MS + 4 * DAY_MS + 1000;
  events.push(buildNextEvent(events, 'a', buildGradeEvent(events, card, 'again', sameDayMs), sameDayMs));
  expect(replayRow(events).firstOfDay).toEqual([false, true, true]);
});

test('a card’s row doesn’t grow with the number of grades, apart from the 30 answers kept for the chart', () => {
  const events = buildLog(...Array.from({ length: 50 }, () => 'good' as const));
  const measureRowSize = (gradeCount: number) =>
    JSON.stringify({ ...replayRow(events.slice(0, gradeCount)), firstAnswers: [] }).length;
  expect(replayRow(events).firstAnswers).toHaveLength(30);
  expect(measureRowSize(50)).toBeLessThan(measureRowSize(5) + 20);
});

test('a miss is remembered until the card is graded on another day', () => {
  const events = buildLog('again');
  events.push(buildNextEvent(events, 'a', buildGradeEvent(events, card, 'good', NOON_MS + 1000), NOON_MS + 1000));
  expect(replayRow(events)).toMatchObject({ isMissedOnLastDay: true, daysKnown: 0 });
  expect(replayRow(buildLog('again', 'good'))).toMatchObject({ isMissedOnLastDay: false, daysKnown: 1 });
});

test('a card’s history includes check answers, and is limited to the latest grades', () => {
  const replayHistory = (events: readonly LogEvent[]) => replayCardHistory(card, events, [], fsrs);
  expect(replayHistory(buildLog(buildWrongCheckAnswer('guess', NOON_MS), 'hard'))).toMatchObject([
    { grade: 'again' },
    { grade: 'hard' },
  ]);
  const longHistory = replayHistory(buildLog(...Array.from({ length: 30 }, () => 'good' as const)));
  expect(longHistory).toHaveLength(24);
  expect(longHistory.at(-1)?.day).toBe(FIRST_DAY + 29);
});

test('a reset card is new again, but keeps the wording that the learner gave it', () => {
  const rewordEvent: EventBody = { kind: 'cardReworded', card, prompt: 'Why?', answer: 'So.' };
  const row = replayRow(buildLog('good', rewordEvent, { kind: 'cardReset', card }));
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

test('saving empty text restores the course’s wording', () => {
  const rewordEvent: EventBody = { kind: 'cardReworded', card, prompt: 'Why?', answer: 'So.' };
  expect(replayRow(buildLog(rewordEvent, { ...rewordEvent, prompt: '', answer: '' })).reworded).toBeNull();
});

test('implausibly long card text is truncated, so that a malicious file can’t freeze a screen', () => {
  const oversizedEvent: EventBody = { kind: 'cardReworded', card, prompt: 'x'.repeat(96_000), answer: 'So.' };
  expect(replayRow(buildLog(oversizedEvent)).reworded).toEqual({ prompt: 'x'.repeat(5000), answer: 'So.', major: 0 });
});

test('a resumed card is neither suspended nor buried', () => {
  const suspendedLog = buildLog({ kind: 'cardSuspended', card }, { kind: 'cardBuried', card, until: FIRST_DAY + 9 });
  expect(replayRow(suspendedLog)).toMatchObject({ isSuspended: true, buriedUntil: FIRST_DAY + 9 });
  const timeMs = NOON_MS + 2 * DAY_MS;
  expect(
    replayRow([...suspendedLog, buildNextEvent(suspendedLog, 'a', { kind: 'cardResumed', card }, timeMs)]),
  ).toMatchObject({
    isSuspended: false,
    buriedUntil: null,
  });
});

test('a grade’s study day depends on the time zone it was given in, not the one it’s viewed in', () => {
  const lateInTokyo = Date.UTC(2026, 2, 1, 18, 30);
  const getGradeDay = (offset: number) =>
    replayRow([
      buildNextEvent([], 'a', buildGradeEvent([], card, 'again', lateInTokyo, { offset }), lateInTokyo, offset),
    ]).lastDay;
  // The offsets are minutes ahead of UTC. 18:30 UTC is 03:30 in Tokyo (+540), but 04:30 at +600, where the next study
  // day has begun.
  expect(getGradeDay(540)).toBe(FIRST_DAY);
  expect(getGradeDay(600)).toBe(FIRST_DAY + 1);
  expect(getGradeDay(-480)).toBe(FIRST_DAY);
});

test('no row depends on the time zone of the device that replays it', async () => {
  const originalTimeZone = process.env['TZ'];
  await fc.assert(
    fc.property(historyArbitrary, ({ all }) => {
      const rows = ['Pacific/Kiritimati', 'America/Los_Angeles'].map((zone) => {
        process.env['TZ'] = zone;
        return replayCardRow(all, card);
      });
      expect(rows[0]).toEqual(rows[1]);
    }),
    { numRuns: 20 },
  );
  if (originalTimeZone === undefined) delete process.env['TZ'];
  else process.env['TZ'] = originalTimeZone;
});

/** Returns the card's row after a Good on each of these days, counted from 1 March by the device's clock. */
function replayGoodGradesOn(...days: readonly number[]): CardRow {
  const events: LogEvent[] = [];
  for (const timeMs of days.map((day) => NOON_MS + day * DAY_MS)) {
    events.push(...buildNextEvents(events, 'a', buildGradeEvent(events, card, 'good', timeMs), timeMs));
  }
  return replayRow(events);
}

test.each([[[365]], [[365, 366, 370]], [[30]], [[9]]])(
  'an interval earned on days %j of a wrong clock is discarded by the first grade after the clock is corrected',
  (wrongClockDays) => {
    const row = replayGoodGradesOn(0, 2, ...wrongClockDays, 3);
    expect(row.memory).toEqual(replayGoodGradesOn(0, 2, 3).memory);
    expect(row.dueDay).toBeLessThan(FIRST_DAY + 30);
  },
);

test('a clock that jumps back to before the last gap between grades doesn’t weaken the memory', () => {
  const earnedStability = replayGoodGradesOn(0, 2, 14, 60).memory?.stability ?? Infinity;
  expect(replayGoodGradesOn(0, 2, 14, 60, -300).memory?.stability).toBeGreaterThanOrEqual(earnedStability);
});

test('a due day that had already passed when the grade was given is recomputed', () => {
  const lateGrade = buildNextEvent([], 'a', buildGradeEvent([], card, 'good', NOON_MS), NOON_MS + 3 * DAY_MS);
  // The grade is logged on day 3, and a new card that's graded Good returns two days later.
  expect(replayRow([lateGrade]).dueDay).toBe(FIRST_DAY + 5);
});
