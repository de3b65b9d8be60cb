/** Several tabs and devices finish the same attempt at a check, each without knowing of the others. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeCheckResult, MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { buildNextEvent } from '#tests/support/histories.ts';

const items = Array.from({ length: 10 }, (_, index) => `q${index}`);
const ofAttempt = { attempt: 'one', module: '5.1' };

const answerOf = (item: string, isRight: boolean, chosen: string) => ({
  item,
  objective: item === 'q9' ? 'last' : 'most',
  response: { kind: 'single', chosen } as const,
  isRight,
  score: Number(isRight),
  confidence: 'think' as const,
});
const answered = (answer: ReturnType<typeof answerOf>): EventBody => ({
  kind: 'checkAnswered',
  ...ofAttempt,
  ...answer,
  card: `card-${answer.item}`,
  major: 1,
  outcome: null,
});

function rowOf(written: readonly (readonly [device: string, body: EventBody])[]): CheckRow {
  const log: LogEvent[] = [];
  for (const [device, body] of written) log.push(buildNextEvent(log, device, body, Date.UTC(2026, 2, 1) + log.length));
  return replayLog(log, fsrs).get('check:one') as CheckRow;
}

const marks = fc.array(fc.constantFrom(true, true, true, false), { minLength: 10, maxLength: 10 });

/** All takers share the first answers. Then each gives the rest and finishes, and `turns` mixes their events. */
const sittings = (devices: fc.Arbitrary<string[]>) =>
  fc
    .record({
      devices,
      shared: fc.nat(9),
      marks: fc.tuple(marks, marks, marks),
      turns: fc.array(fc.nat(5), { minLength: 33, maxLength: 33 }),
    })
    .map(({ devices, shared, marks, turns }) => {
      const first = items.slice(0, shared).map((item, at) => answerOf(item, marks[0][at]!, 'shared'));
      const takers = devices.map((device, taker) => {
        const rest = items.slice(shared).map((item, at) => answerOf(item, marks[taker]![shared + at]!, `by-${taker}`));
        const { right, of, passed } = computeCheckResult([...first, ...rest]);
        const left: EventBody[] = [...rest.map(answered), { kind: 'checkFinished', ...ofAttempt, right, of, passed }];
        return { device, left, answers: [...first, ...rest], result: { right, of, passed } };
      });
      const written = first.map((answer) => ['phone', answered(answer)] as const) as [string, EventBody][];
      const finished: typeof takers = [];
      for (const turn of turns) {
        const busy = takers.filter(({ left }) => left.length > 0);
        const taker = busy[turn % busy.length];
        if (!taker) break;
        written.push([taker.device, taker.left.shift()!]);
        if (taker.left.length === 0) finished.push(taker);
      }
      return { row: rowOf(written), counted: finished.find(({ result }) => result.passed) ?? finished[0]! };
    });

const seeded = { seed: 48_151, numRuns: 300 };

test('of several devices, the first pass counts, or else the first finish, with exactly its own answers', () => {
  const devices = fc.shuffledSubarray(['phone', 'laptop', 'tablet'], { minLength: 1 });
  fc.assert(
    fc.property(sittings(devices), ({ row, counted }) => {
      expect(row.result).toMatchObject(counted.result);
      expect(row.answers).toEqual(counted.answers);
      const missed = counted.answers.filter(({ isRight }) => !isRight);
      expect(row.missedCards ?? []).toEqual(missed.map(({ item }) => `card-${item}`));
    }),
    seeded,
  );
});

test('if several tabs of one device have finished, the answers still add up to the result that counts', () => {
  const devices = fc.array(fc.constantFrom('phone', 'laptop'), { minLength: 2, maxLength: 3 });
  fc.assert(
    fc.property(sittings(devices), ({ row, counted }) => {
      expect(row.result).toMatchObject(counted.result);
      expect(row.answers.map(({ item }) => item)).toEqual(items);
      expect(row.answers.filter(({ isRight }) => isRight)).toHaveLength(counted.result.right);
    }),
    seeded,
  );
});

test('no log at all gives a pass with too few right answers, or a perfect score that has not passed', () => {
  const anyEvent = fc.oneof(
    fc.tuple(fc.constantFrom(...items), fc.boolean()).map(([item, isRight]) => answered(answerOf(item, isRight, 'a'))),
    fc
      .record({ right: fc.nat(10), passed: fc.boolean() })
      .map((result): EventBody => ({ kind: 'checkFinished', ...ofAttempt, ...result, of: 10 })),
  );
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom('phone', 'laptop'), anyEvent), { minLength: 1 }), (written) => {
      const { result } = rowOf(written);
      const hasPass = written.some(([, body]) => body.kind === 'checkFinished' && body.passed && body.right >= 8);
      if (hasPass || result?.right === 10) expect(result?.passed).toBe(true);
      if (result?.passed) expect(result.right).toBeGreaterThanOrEqual(MIN_CORRECT_TO_PASS);
    }),
    seeded,
  );
});

test('a substitute that only another version of the course has asked is not among the answers', () => {
  const { answers } = rowOf([
    ['laptop', answered(answerOf('substitute', false, 'a'))],
    ...items.map((item) => ['phone', answered(answerOf(item, true, 'a'))] as const),
    ['phone', { kind: 'checkFinished', ...ofAttempt, right: 10, of: 10, passed: true }],
  ]);
  expect(answers.map(({ item }) => item)).toEqual(items);
});
