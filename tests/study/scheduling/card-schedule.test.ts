import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type CardMemory,
  computeDueDay,
  isPlausibleDueDay,
  computeMemoryDigest,
  computeNextMemory,
} from '#study/scheduling/card-schedule.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { computeFuzzRange, MAX_INTERVAL_DAYS } from '#study/scheduling/fuzz.ts';
import { type Grade, grades } from '#study/scheduling/memory.ts';

const TODAY = 20_500;
const MAX_DUE_DAY = TODAY + MAX_INTERVAL_DAYS;

const newCard: CardMemory = { card: 'lease', memory: null, lastDay: null, latestDay: null, reps: 0 };

const anyIntroducedCard = fc
  .record({
    card: fc.string({ minLength: 1, maxLength: 12 }),
    memory: fc.record({
      stability: fc.oneof(
        fc.double({ min: 0.001, max: 60, noNaN: true }),
        fc.double({ min: 60, max: 36_500, noNaN: true }),
      ),
      difficulty: fc.double({ min: 1, max: 10, noNaN: true }),
    }),
    /** Up to 30 days after today, as if the clock had been set back since then. */
    lastDay: fc.integer({ min: TODAY - 4000, max: TODAY + 30 }),
    reps: fc.nat(200),
  })
  .map((card) => ({ ...card, latestDay: card.lastDay }));
const anyCard = fc.oneof(
  anyIntroducedCard,
  fc.string().map((card) => ({ ...newCard, card })),
);
const anyRetention = fc.double({ min: 0.8, max: 0.97, noNaN: true });
/** The number of cards already due on each day, for load balancing. */
const anyLoad = fc.option(
  fc
    .array(fc.tuple(fc.integer({ min: TODAY, max: TODAY + 400 }), fc.nat(60)), { maxLength: 300 })
    .map((days) => new Map(days)),
  { nil: undefined },
);

/** Returns the due day that each grade would give. */
function computeDueDays(card: CardMemory, retention: number, load: ReadonlyMap<number, number> | undefined) {
  const computeFor = (grade: Grade) => computeDueDay(fsrs, card, TODAY, grade, retention, load);
  return { again: computeFor('again'), hard: computeFor('hard'), good: computeFor('good'), easy: computeFor('easy') };
}

test('every grade brings the card back tomorrow at the earliest and in a hundred years at the latest', async () => {
  await fc.assert(
    fc.property(anyCard, anyRetention, anyLoad, (card, retention, load) => {
      for (const day of Object.values(computeDueDays(card, retention, load))) {
        expect(Number.isInteger(day)).toBe(true);
        expect(day).toBeGreaterThan(TODAY);
        expect(day).toBeLessThanOrEqual(MAX_DUE_DAY);
      }
    }),
    { numRuns: 1000 },
  );
});

test('a better grade never brings a card back sooner, and Easy always brings it back after Good', async () => {
  await fc.assert(
    fc.property(anyCard, anyRetention, anyLoad, (card, retention, load) => {
      const dueDays = computeDueDays(card, retention, load);
      expect(dueDays.hard).toBeLessThanOrEqual(dueDays.good);
      if (dueDays.good < MAX_DUE_DAY) expect(dueDays.easy).toBeGreaterThan(dueDays.good);
      else expect(dueDays.easy).toBe(MAX_DUE_DAY);
    }),
    { numRuns: 1000 },
  );
});

test('a card that was graded Again returns the next study day', async () => {
  await fc.assert(
    fc.property(anyCard, anyRetention, anyLoad, (card, retention, load) => {
      expect(computeDueDay(fsrs, card, TODAY, 'again', retention, load)).toBe(TODAY + 1);
    }),
  );
});

test('a card that was graded Good returns within the fuzz range around the ideal interval', async () => {
  await fc.assert(
    fc.property(anyIntroducedCard, anyRetention, anyLoad, (card, retention, load) => {
      const elapsedDays = Math.max(0, TODAY - card.lastDay);
      const rawInterval = fsrs.intervalDays(computeNextMemory(fsrs, card, TODAY, 'good'), retention);
      const range = computeFuzzRange(Math.min(Math.max(Math.round(rawInterval), 1), MAX_INTERVAL_DAYS), elapsedDays);
      const days = computeDueDay(fsrs, card, TODAY, 'good', retention, load) - TODAY;
      expect(days).toBeGreaterThanOrEqual(range.minDays);
      expect(days).toBeLessThanOrEqual(range.maxDays);
    }),
  );
});

test('cards that were learnt together come back on different days, because the fuzz depends on the card’s ID', () => {
  const days = new Set<number>();
  for (let index = 0; index < 200; index++) {
    const card = {
      card: `card-${index}`,
      memory: { stability: 30, difficulty: 5 },
      lastDay: TODAY - 30,
      latestDay: TODAY - 30,
      reps: 4,
    };
    days.add(computeDueDay(fsrs, card, TODAY, 'good', 0.9));
  }
  const { minDays, maxDays } = computeFuzzRange(
    Math.round(fsrs.intervalDays(fsrs.next({ stability: 30, difficulty: 5 }, 30, 'good'), 0.9)),
    30,
  );
  expect([...days].sort((a, b) => a - b)).toEqual(
    Array.from({ length: maxDays - minDays + 1 }, (_, index) => TODAY + minDays + index),
  );
});

test('Good chooses the day with the fewest cards, and breaks ties by closeness to the ideal interval', () => {
  const card = {
    card: 'lease',
    memory: { stability: 30, difficulty: 5 },
    lastDay: TODAY - 30,
    latestDay: TODAY - 30,
    reps: 4,
  };
  const idealInterval = Math.round(fsrs.intervalDays(computeNextMemory(fsrs, card, TODAY, 'good'), 0.9));
  const { minDays, maxDays } = computeFuzzRange(idealInterval, 30);
  const evenLoad = new Map(
    Array.from({ length: maxDays - minDays + 1 }, (_, index) => [TODAY + minDays + index, 20] as const),
  );

  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, new Map())).toBe(TODAY + idealInterval);
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, evenLoad)).toBe(TODAY + idealInterval);
  // The lightest day wins even if it's the furthest from the ideal. Of two equally close days, the earlier one wins.
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, new Map([...evenLoad, [TODAY + maxDays, 19]]))).toBe(
    TODAY + maxDays,
  );
  const loadWithTwoLightDays = new Map([...evenLoad, [TODAY + idealInterval - 1, 3], [TODAY + idealInterval + 1, 3]]);
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, loadWithTwoLightDays)).toBe(TODAY + idealInterval - 1);
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, new Map([[TODAY + idealInterval, 1]]))).toBe(
    TODAY + idealInterval - 1,
  );
});

test('if the clock was set back, the elapsed time counts as zero', async () => {
  await fc.assert(
    fc.property(anyIntroducedCard, fc.constantFrom(...grades), fc.nat(3000), (card, grade, daysBack) => {
      const state = computeNextMemory(fsrs, card, card.lastDay - daysBack, grade);
      expect(state).toEqual(fsrs.next(card.memory, 0, grade));
      expect(computeDueDay(fsrs, card, card.lastDay - daysBack, grade, 0.9)).toBeGreaterThan(card.lastDay - daysBack);
    }),
  );
});

test('every due day that a grade button can promise is plausible, but a day a year later isn’t', async () => {
  await fc.assert(
    fc.property(anyCard, anyRetention, anyLoad, fc.constantFrom(...grades), (card, retention, load, grade) => {
      const memoryAfter = computeNextMemory(fsrs, card, TODAY, grade);
      const promisedDay = computeDueDay(fsrs, card, TODAY, grade, retention, load);
      expect(isPlausibleDueDay(fsrs, memoryAfter, TODAY, promisedDay, retention)).toBe(true);
    }),
  );
  const memoryAfter = computeNextMemory(fsrs, newCard, TODAY, 'good');
  expect(isPlausibleDueDay(fsrs, memoryAfter, TODAY, TODAY + 365, 0.9)).toBe(false);
});

test('if the clock was slow during the last grade, time counts from the latest day on which the card was seen', () => {
  const card = {
    ...newCard,
    memory: { stability: 10, difficulty: 5 },
    lastDay: TODAY - 365,
    latestDay: TODAY,
    reps: 2,
  };
  expect(computeNextMemory(fsrs, card, TODAY + 1, 'good')).toEqual(
    computeNextMemory(fsrs, { ...card, lastDay: TODAY }, TODAY + 1, 'good'),
  );
  expect(computeNextMemory(fsrs, card, TODAY - 364, 'good')).toEqual(
    computeNextMemory(fsrs, { ...card, latestDay: TODAY - 365 }, TODAY - 364, 'good'),
  );
});

test('Hard doesn’t count as forgetting, so it never lowers the stability', async () => {
  await fc.assert(
    fc.property(anyIntroducedCard, (card) => {
      expect(computeNextMemory(fsrs, card, TODAY, 'hard').stability).toBeGreaterThanOrEqual(
        card.memory.stability - 1e-8,
      );
    }),
  );
});

test('a new card that’s graded Good comes back in two days, as FSRS specifies', () => {
  // 2.3065 is FSRS's default initial stability for Good.
  expect(computeNextMemory(fsrs, newCard, TODAY, 'good').stability).toBeCloseTo(2.3065, 6);
  expect(computeDueDays(newCard, 0.9, undefined)).toMatchObject({ again: TODAY + 1, hard: TODAY + 1, good: TODAY + 2 });
});

test('the digest depends on the memory, the last day and the number of grades', () => {
  const card: CardMemory = {
    card: 'lease',
    memory: { stability: 12.5, difficulty: 5 },
    lastDay: TODAY,
    latestDay: TODAY,
    reps: 3,
  };
  const variants: CardMemory[] = [
    newCard,
    { ...card, memory: { stability: 12.51, difficulty: 5 } },
    { ...card, memory: { stability: 12.5, difficulty: 5.01 } },
    { ...card, lastDay: TODAY - 1 },
    { ...card, reps: 4 },
    { ...card, memory: null },
  ];
  expect(new Set([card, ...variants].map(computeMemoryDigest)).size).toBe(variants.length + 1);
});

test('the digest ignores tiny floating-point differences between browsers', () => {
  const card: CardMemory = {
    card: 'lease',
    memory: { stability: 12.34567, difficulty: 5.6789 },
    lastDay: TODAY,
    latestDay: TODAY,
    reps: 3,
  };
  const cardInOtherBrowser = { ...card, memory: { stability: 12.34567 + 1e-8, difficulty: 5.6789 - 1e-8 } };
  expect(computeMemoryDigest(cardInOtherBrowser)).toBe(computeMemoryDigest(card));
});

test('digests never change, because learners’ logs contain them', () => {
  expect(computeMemoryDigest(newCard)).toBe('l8pepi');
  expect(
    computeMemoryDigest({
      card: 'lease',
      memory: { stability: 12.5, difficulty: 5 },
      lastDay: TODAY,
      latestDay: TODAY,
      reps: 3,
    }),
  ).toBe('1dzs8wk');
});
