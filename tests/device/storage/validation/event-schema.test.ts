import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { validateEvent } from '#device/storage/validation/event-schema.ts';
import { historyArbitrary } from '#tests/support/histories.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

const commonFields = { id: 'phone-3-x', device: 'phone', seq: 3, at: 1000, offset: -480, tick: 1000 };
const keptEvent = { ...commonFields, kind: 'conceptKept', concept: 'lease' };
const finishFields = { ...commonFields, attempt: 'one', right: 5, of: 5, passed: true };
const checkFinish = { ...finishFields, kind: 'checkFinished', module: '5.1' };
const quizFinish = { ...finishFields, kind: 'quizFinished', topic: 'quiz-raft', missedConcepts: [] };
const gradedEvent = {
  ...commonFields,
  kind: 'cardGraded',
  card: 'lease',
  major: 1,
  during: 'review',
  elapsedMs: 10.5,
  grade: 'good',
  dueDay: 3,
  memoryBefore: 'x',
  retention: 0.9,
};
const answeredEvent = {
  ...commonFields,
  kind: 'checkAnswered',
  attempt: 'first',
  module: '5.1',
  item: 'single',
  objective: 'reason',
  isRight: true,
  score: 1,
  confidence: 'sure',
  card: 'lease',
  major: 1,
  outcome: null,
};

test('every event that the app writes is unchanged after a round trip through JSON', async () => {
  await fc.assert(
    fc.property(historyArbitrary, ({ all: allEvents }) => {
      for (const event of allEvents) {
        const parsedEvent: unknown = JSON.parse(JSON.stringify(event));
        expect(validateEvent(parsedEvent)).toEqual({ ok: true, value: event });
      }
    }),
  );
});

test.each(Object.values(sampleItems))('an answer to a $kind question is recognised', (item) => {
  for (const isRight of [true, false]) {
    const event = { ...answeredEvent, response: buildItemResponse(item, isRight) };
    expect(validateEvent(event)).toEqual({ ok: true, value: event });
    expect(isKnownEvent(event)).toBe(true);
  }
});

test('an answer to a question kind from a newer version is valid, but is not treated as a known event', () => {
  const event = { ...answeredEvent, response: { kind: 'faulty-line', line: 7 } };
  expect(validateEvent(event)).toEqual({ ok: true, value: event });
  expect(isKnownEvent(event)).toBe(false);
});

test('an event of an unknown kind is kept if its common fields are valid, and unknown fields are kept too', () => {
  for (const event of [
    { ...commonFields, kind: 'cardSung', tune: [1, { loud: true }] },
    { ...keptEvent, because: 'why not' },
  ]) {
    expect(validateEvent(event)).toEqual({ ok: true, value: event });
  }
});

test.each([
  ['a text', 'hello', 'anything saved by Quorum'],
  ['nothing', null, 'anything saved by Quorum'],
  ['a list', [], 'anything saved by Quorum'],
  ['an event without an id', { ...keptEvent, id: undefined }, 'the id of the device that saved it is missing'],
  ['an id of another shape', { ...keptEvent, id: 'phone' }, 'the id of the device that saved it cannot be read'],
  ['an id of another device', { ...keptEvent, id: 'laptop-3-x' }, 'the id of the device that saved it cannot be read'],
  ['an id of another seq', { ...keptEvent, id: 'phone-4-x' }, 'the id of the device that saved it cannot be read'],
  [
    'a seq that no device reaches',
    { ...keptEvent, id: 'phone-999999999999999-x', seq: 999_999_999_999_999 },
    'the id of the device that saved it is impossible',
  ],
  [
    'a correction of everything',
    { ...commonFields, kind: 'clockCorrected', seen: 'all' },
    'the id of the device that saved it cannot be read',
  ],
  ['a time before 1970', { ...keptEvent, at: -1, tick: 5 }, 'its time is impossible'],
  ['a time after the last date', { ...keptEvent, at: 9e15 }, 'its time is impossible'],
  ['an offset of no time zone', { ...keptEvent, offset: 5000 }, 'its time is impossible'],
  ['a tick before its time', { ...keptEvent, tick: 999 }, 'its time is impossible'],
  // Despite the label, this tick is two days after its time, which is already too far.
  ['a tick years after its time', { ...keptEvent, tick: 1000 + 2 * 86_400_000 }, 'its time is impossible'],
  ['a known kind that lacks its subject', { ...commonFields, kind: 'conceptKept' }, 'a name is missing'],
  [
    'an unknown grade',
    { ...gradedEvent, grade: 'perfect' },
    'it contains a card review, but the result cannot be read',
  ],
  ['a due day that is no day', { ...gradedEvent, dueDay: 1e12 }, 'a date is impossible'],
  ['an answer without a response', answeredEvent, 'the answer is missing'],
  ['an answer that chose nothing', { ...answeredEvent, response: { kind: 'single' } }, 'the answer is missing'],
  [
    'an answer that chose a number',
    { ...answeredEvent, response: { kind: 'single', chosen: 7 } },
    'the answer cannot be read',
  ],
  ['a retention that no interval has', { ...gradedEvent, retention: 1 }, 'the schedule is impossible'],
  ['a quiz with 9 of 5', { ...quizFinish, right: 9 }, 'part of a quiz or the exam, but the result is impossible'],
  ['a check with 9 of 5', { ...checkFinish, right: 9 }, 'the result is impossible'],
  ['a pass with 0 of 0', { ...quizFinish, right: 0, of: 0 }, 'the result is impossible'],
  ['a name without end', { ...keptEvent, concept: 'x'.repeat(201) }, 'a name is too long'],
])('%s is rejected, with the reason', (_name, value, reason) => {
  expect(validateEvent(value)).toEqual({ ok: false, error: expect.stringContaining(reason) });
});

test('a failed 0 of 0 is valid, because an update can remove every question of an open attempt', () => {
  expect(validateEvent({ ...checkFinish, right: 0, of: 0, passed: false }).ok).toBe(true);
});

test('an event with several invalid fields is rejected with all the reasons at once', () => {
  const result = validateEvent({ ...gradedEvent, grade: 'perfect', major: 0 });
  expect(result.ok ? '' : result.error).toMatch(/but a detail is impossible and the result cannot be read$/);
});

test('data that is nested too deeply is rejected before it can do harm', () => {
  let nested: unknown = 1;
  for (let depth = 0; depth < 10_000; depth++) nested = [nested];
  expect(validateEvent({ ...commonFields, kind: 'cardSung', nested })).toEqual({
    ok: false,
    error: 'it doesn’t contain anything saved by Quorum',
  });
});

test('whichever field is damaged, the reason is in plain English', () => {
  const reasons = Object.keys(gradedEvent)
    .flatMap((field) =>
      [undefined, null, '', 'x'.repeat(300), -1e20, 0.5, [], {}].map((value) =>
        validateEvent({ ...gradedEvent, [field]: value }),
      ),
    )
    .flatMap((result) => (result.ok ? [] : [result.error]));
  expect(reasons.length).toBeGreaterThan(Object.keys(gradedEvent).length);
  for (const reason of reasons) expect(reason).toMatch(/^it contains [a-z ]+, but [a-z ]+$/);
});
