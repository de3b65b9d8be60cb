/** Tests several tabs or devices finishing the same check attempt, each unaware of the others. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeScore } from '#study/assessment/attempt.ts';
import { MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { buildNextEvent } from '#tests/support/histories.ts';

const items = Array.from({ length: 10 }, (_, index) => `q${index}`);
const attemptFields = { attempt: 'one', module: '5.1' };

const buildAnswer = (item: string, isRight: boolean, chosen: string) => ({
  item,
  objective: item === 'q9' ? 'last' : 'most',
  response: { kind: 'single', chosen } as const,
  isRight,
  score: Number(isRight),
  confidence: 'think' as const,
});
const toAnswerEvent = (answer: ReturnType<typeof buildAnswer>): EventBody => ({
  kind: 'checkAnswered',
  ...attemptFields,
  ...answer,
  card: `card-${answer.item}`,
  major: 1,
  outcome: null,
});

function replayCheckRow(deviceEvents: readonly (readonly [device: string, body: EventBody])[]): CheckRow {
  const log: LogEvent[] = [];
  for (const [device, body] of deviceEvents) {
    log.push(buildNextEvent(log, device, body, Date.UTC(2026, 2, 1) + log.length));
  }
  return replayLog(log, fsrs).get('check:one') as CheckRow;
}

/** Whether each of the ten answers is correct. */
const anyMarks = fc.array(fc.constantFrom(true, true, true, false), { minLength: 10, maxLength: 10 });

/**
 * Generates an attempt that several sessions (takers) finish concurrently. They share the first `shared` answers. Each
 * then answers the remaining questions and finishes, and `turns` decides how their events are interleaved. Returns the
 * replayed row, and the taker whose result should count.
 */
const concurrentAttempts = (anyDevices: fc.Arbitrary<string[]>) =>
  fc
    .record({
      devices: anyDevices,
      shared: fc.nat(9),
      marks: fc.tuple(anyMarks, anyMarks, anyMarks),
      // Enough turns for three takers to write ten answers and a result each.
      turns: fc.array(fc.nat(5), { minLength: 33, maxLength: 33 }),
    })
    .map(({ devices, shared, marks, turns }) => {
      const sharedAnswers = items.slice(0, shared).map((item, index) => buildAnswer(item, marks[0][index]!, 'shared'));
      const takers = devices.map((device, takerIndex) => {
        const ownAnswers = items
          .slice(shared)
          .map((item, index) => buildAnswer(item, marks[takerIndex]![shared + index]!, `by-${takerIndex}`));
        const { right, of, passed } = computeScore([...sharedAnswers, ...ownAnswers], MIN_CORRECT_TO_PASS);
        /** The events that this taker hasn't written yet. */
        const pendingEvents: EventBody[] = [
          ...ownAnswers.map(toAnswerEvent),
          { kind: 'checkFinished', ...attemptFields, right, of, passed },
        ];
        return {
          device,
          left: pendingEvents,
          answers: [...sharedAnswers, ...ownAnswers],
          result: { right, of, passed },
        };
      });
      const deviceEvents = sharedAnswers.map((answer) => ['phone', toAnswerEvent(answer)] as const) as [
        string,
        EventBody,
      ][];
      const finishedTakers: typeof takers = [];
      for (const turn of turns) {
        const activeTakers = takers.filter(({ left }) => left.length > 0);
        const taker = activeTakers[turn % activeTakers.length];
        if (!taker) break;
        deviceEvents.push([taker.device, taker.left.shift()!]);
        if (taker.left.length === 0) finishedTakers.push(taker);
      }
      return {
        row: replayCheckRow(deviceEvents),
        counted: finishedTakers.toSorted((a, b) => b.result.right - a.result.right)[0]!,
      };
    });

const runOptions = { seed: 48_151, numRuns: 300 };

test('across several devices, the best finish counts, with exactly its own answers', async () => {
  const devices = fc.shuffledSubarray(['phone', 'laptop', 'tablet'], { minLength: 1 });
  await fc.assert(
    fc.property(concurrentAttempts(devices), ({ row, counted }) => {
      expect(row.result).toMatchObject(counted.result);
      expect(row.answers).toEqual(counted.answers);
      const wrongAnswers = counted.answers.filter(({ isRight }) => !isRight);
      expect(row.missedCards ?? []).toEqual(wrongAnswers.map(({ item }) => `card-${item}`));
    }),
    runOptions,
  );
});

test('if several tabs of one device have finished, the answers still add up to the result that counts', async () => {
  const devices = fc.array(fc.constantFrom('phone', 'laptop'), { minLength: 2, maxLength: 3 });
  await fc.assert(
    fc.property(concurrentAttempts(devices), ({ row, counted }) => {
      expect(row.result).toMatchObject(counted.result);
      expect(row.answers.map(({ item }) => item)).toEqual(items);
      expect(row.answers.filter(({ isRight }) => isRight)).toHaveLength(counted.result.right);
    }),
    runOptions,
  );
});

test('no log produces a pass with too few correct answers, or a perfect score that isn’t a pass', async () => {
  const anyEvent = fc.oneof(
    fc
      .tuple(fc.constantFrom(...items), fc.boolean())
      .map(([item, isRight]) => toAnswerEvent(buildAnswer(item, isRight, 'a'))),
    fc
      .record({ right: fc.nat(10), passed: fc.boolean() })
      .map((result): EventBody => ({ kind: 'checkFinished', ...attemptFields, ...result, of: 10 })),
  );
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom('phone', 'laptop'), anyEvent), { minLength: 1 }), (deviceEvents) => {
      const { result } = replayCheckRow(deviceEvents);
      const hasPass = deviceEvents.some(([, body]) => body.kind === 'checkFinished' && body.passed && body.right >= 8);
      if (hasPass || result?.right === 10) expect(result?.passed).toBe(true);
      if (result?.passed) expect(result.right).toBeGreaterThanOrEqual(MIN_CORRECT_TO_PASS);
    }),
    runOptions,
  );
});

test('a substitute question that only another version of the course asked isn’t among the answers', () => {
  const { answers } = replayCheckRow([
    ['laptop', toAnswerEvent(buildAnswer('substitute', false, 'a'))],
    ...items.map((item) => ['phone', toAnswerEvent(buildAnswer(item, true, 'a'))] as const),
    ['phone', { kind: 'checkFinished', ...attemptFields, right: 10, of: 10, passed: true }],
  ]);
  expect(answers.map(({ item }) => item)).toEqual(items);
});
