/** Devices take a concept's quiz offline, and their logs reach each other in any order. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findLatestResult, findTodaysResult } from '#study/progress/course/quiz-history.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { QuizHistoryRow } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { dayStartMs } from '#study/scheduling/study-day.ts';
import { buildNextEvent } from '#tests/support/histories.ts';

const topic = 'quiz-raft';
const FIRST_DAY = 20_000;
const question = { module: '5.2', section: 'a', objective: 'a', card: 'a', major: 1, outcome: null };

const buildFinish = (attempt: string, right: number): EventBody => ({
  kind: 'quizFinished',
  topic,
  attempt,
  right,
  of: 5,
  passed: right >= 4,
  missedConcepts: [],
});
const buildMiss = (attempt: string, item: string): EventBody => ({
  kind: 'quizAnswered',
  topic,
  attempt,
  item,
  ...question,
  response: { kind: 'single', chosen: 'a' },
  isRight: false,
  score: 0,
});
const replayHistory = (log: readonly LogEvent[]) =>
  (replayLog(log, fsrs).get('quizHistory:all') ?? { started: [], results: [] }) as QuizHistoryRow;

/** A device finishes one of a few shared attempts, or misses two questions of a new one and leaves. */
const sitting = fc.record({
  day: fc.integer({ min: FIRST_DAY, max: FIRST_DAY + 2 }),
  attempt: fc.constantFrom('a', 'b', 'c', 'd'),
  right: fc.option(fc.integer({ min: 0, max: 5 })),
});

test('in any order of syncs, every result stays, a pass stays a pass, and a later day replaces a fail', async () => {
  const sittings = fc.array(sitting, { minLength: 1, maxLength: 7 }).map((list) =>
    list.map(({ day, attempt, right }, index) => {
      const bodies =
        right === null ? ['x', 'y'].map((item) => buildMiss(`left${index}`, item)) : [buildFinish(attempt, right)];
      const log: LogEvent[] = [];
      // The sittings of one day are in a different order in the log than in the syncs.
      const time = dayStartMs(day, 0) + ((index * 5) % 7) * 60_000;
      for (const body of bodies) log.push(buildNextEvent(log, `device${index}`, body, time));
      return { day, attempt: right === null ? `left${index}` : attempt, right: right ?? 0, log };
    }),
  );
  await fc.assert(
    fc.property(sittings, (all) => {
      for (const count of all.keys()) {
        const synced = all.slice(0, count + 1);
        const history = replayHistory(synced.flatMap(({ log }) => log));
        const describe = ({ attempt, day, right }: { attempt: string; day: number; right: number }) =>
          `${attempt} ${day} ${right}`;
        expect(history.results.map(describe).toSorted()).toEqual(synced.map(describe).toSorted());

        const lastDay = Math.max(...synced.map(({ day }) => day));
        const lastSittings = synced.filter(({ day }) => day === lastDay);
        const bestOfDay = Math.max(...lastSittings.map(({ right }) => right));
        const counted = findLatestResult(history, topic, lastDay + 1)!;
        const ownScores = synced.filter(({ attempt }) => attempt === counted.attempt).map(({ right }) => right);
        expect(counted.right).toBe(Math.max(...ownScores));
        if (bestOfDay >= 4) {
          expect([counted.passed, findTodaysResult(history, topic, lastDay)?.right]).toEqual([true, bestOfDay]);
        }
        const isShared = ({ attempt }: { attempt: string }) =>
          synced.some((other) => other.attempt === attempt && other.day < lastDay);
        expect(counted.passed).toBe(synced.some(({ right }) => right >= 4));
        if (!lastSittings.some(isShared) && counted.passed === bestOfDay >= 4) {
          expect(counted).toMatchObject({ day: lastDay, right: bestOfDay });
        }
      }
    }),
    { seed: 21, numRuns: 500 },
  );
});
