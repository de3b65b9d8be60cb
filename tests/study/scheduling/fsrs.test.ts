import * as fc from 'fast-check';
import { DefaultScheduler, getFuzzRange, Rating } from 'ts-fsrs';
import { forgettingCurve, FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { expect, test } from 'vitest';
import { recallProbability } from '#study/scheduling/forgetting-curve.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { computeFuzzRange, MAX_INTERVAL_DAYS } from '#study/scheduling/fuzz.ts';
import { type Grade, grades, type MemoryState } from '#study/scheduling/memory.ts';

const DAY_MS = 86_400_000;
const START_MS = Date.UTC(2026, 0, 1, 12);
const RATINGS = { again: Rating.Again, hard: Rating.Hard, good: Rating.Good, easy: Rating.Easy } as const;

const anyGrade = fc.constantFrom(...grades);
/** A list of grades, each with the number of whole days since the previous one. Same-day grades are generated often. */
const anyHistory = fc.array(
  fc.record({
    grade: anyGrade,
    afterDays: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 30 }), fc.integer({ min: 31, max: 2000 })),
  }),
  { minLength: 1, maxLength: 12 },
);

type GradeStep = { readonly grade: Grade; readonly afterDays: number };

/** The ts-fsrs scheduler, without learning steps or fuzz. */
const scheduler = await DefaultScheduler({
  version: 'FSRS-6',
  desiredRetention: 0.85,
  enableFuzz: false,
  enableShortTerm: true,
  learningSteps: [],
  relearningSteps: [],
});

/** Returns the memory state after each step. */
function computeLibraryStates(steps: readonly GradeStep[]): MemoryState[] {
  let card = scheduler.newCard({ now: new Date(START_MS) });
  let timeMs = START_MS;
  return steps.map((step) => {
    timeMs += step.afterDays * DAY_MS;
    card = scheduler.review({ card, grade: RATINGS[step.grade], now: new Date(timeMs) }).card;
    return { stability: card.stability, difficulty: card.difficulty };
  });
}

function computeOurStates(steps: readonly GradeStep[]): MemoryState[] {
  let state: MemoryState | null = null;
  return steps.map((step) => {
    state = fsrs.next(state, step.afterDays, step.grade);
    return state;
  });
}

function expectSameStates(ourStates: readonly MemoryState[], libraryStates: readonly MemoryState[]): void {
  expect(ourStates.length).toBe(libraryStates.length);
  for (const [index, state] of ourStates.entries()) {
    expect(Math.abs(state.stability - (libraryStates[index]?.stability ?? Number.NaN))).toBeLessThanOrEqual(1e-6);
    expect(Math.abs(state.difficulty - (libraryStates[index]?.difficulty ?? Number.NaN))).toBeLessThanOrEqual(1e-6);
  }
}

test('for whole days, the memory state matches the full ts-fsrs scheduler’s', async () => {
  await fc.assert(
    fc.property(anyHistory, (steps) => expectSameStates(computeOurStates(steps), computeLibraryStates(steps))),
    { numRuns: 3000 },
  );
});

test('the interval for a new card, rounded to days, is the same as in ts-fsrs', () => {
  const now = new Date(START_MS);
  for (const grade of ['hard', 'good', 'easy'] as const) {
    const { card } = scheduler.review({ card: scheduler.newCard({ now }), grade: RATINGS[grade], now });
    expect(Math.max(1, Math.round(fsrs.intervalDays(fsrs.next(null, 0, grade), 0.85)))).toBe(card.scheduledDays);
  }
});

test('the interval ends when the probability of recall has fallen to the desired retention', async () => {
  await fc.assert(
    fc.property(
      fc.double({ min: 0.5, max: 5000, noNaN: true }),
      fc.double({ min: 0.8, max: 0.97, noNaN: true }),
      (stability, retention) => {
        const state = { stability, difficulty: 5 };
        expect(recallProbability(state, fsrs.intervalDays(state, retention))).toBeCloseTo(retention, 6);
      },
    ),
  );
});

test('the forgetting curve is the same as in ts-fsrs', async () => {
  await fc.assert(
    fc.property(fc.double({ min: 0.01, max: 36_500, noNaN: true }), fc.nat(40_000), (stability, days) => {
      const state = { stability, difficulty: 5 };
      expect(
        Math.abs(recallProbability(state, days) - forgettingCurve(FSRS6_DEFAULT_WEIGHTS, days, stability)),
      ).toBeLessThanOrEqual(1e-7);
    }),
  );
});

test('the fuzz has the same range as in ts-fsrs', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 3, max: MAX_INTERVAL_DAYS }), fc.nat(40_000), (intervalDays, elapsedDays) => {
      const { minInterval, maxInterval } = getFuzzRange(intervalDays, elapsedDays, MAX_INTERVAL_DAYS);
      expect(computeFuzzRange(intervalDays, elapsedDays)).toEqual({ minDays: minInterval, maxDays: maxInterval });
    }),
  );
});
