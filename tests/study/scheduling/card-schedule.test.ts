import fc from 'fast-check';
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
const LONGEST_DAY = TODAY + MAX_INTERVAL_DAYS;

const newCard: CardMemory = { card: 'lease', memory: null, lastDay: null, latestDay: null, reps: 0 };

const introduced = fc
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
  introduced,
  fc.string().map((card) => ({ ...newCard, card })),
);
const retention = fc.double({ min: 0.8, max: 0.97, noNaN: true });
const load = fc.option(
  fc
    .array(fc.tuple(fc.integer({ min: TODAY, max: TODAY + 400 }), fc.nat(60)), { maxLength: 300 })
    .map((days) => new Map(days)),
  { nil: undefined },
);

/** The due day that each grade would give. */
function dueDays(card: CardMemory, wanted: number, perDay: ReadonlyMap<number, number> | undefined) {
  const due = (grade: Grade) => computeDueDay(fsrs, card, TODAY, grade, wanted, perDay);
  return { again: due('again'), hard: due('hard'), good: due('good'), easy: due('easy') };
}

test('every grade brings the card back tomorrow at the earliest and in a hundred years at the latest', () => {
  fc.assert(
    fc.property(anyCard, retention, load, (card, wanted, perDay) => {
      for (const day of Object.values(dueDays(card, wanted, perDay))) {
        expect(Number.isInteger(day)).toBe(true);
        expect(day).toBeGreaterThan(TODAY);
        expect(day).toBeLessThanOrEqual(LONGEST_DAY);
      }
    }),
    { numRuns: 1000 },
  );
});

test('a better grade never brings a card back sooner, and Easy always brings it back after Good', () => {
  fc.assert(
    fc.property(anyCard, retention, load, (card, wanted, perDay) => {
      const due = dueDays(card, wanted, perDay);
      expect(due.hard).toBeLessThanOrEqual(due.good);
      if (due.good < LONGEST_DAY) expect(due.easy).toBeGreaterThan(due.good);
      else expect(due.easy).toBe(LONGEST_DAY);
    }),
    { numRuns: 1000 },
  );
});

test('a card that was graded Again returns the next study day', () => {
  fc.assert(
    fc.property(anyCard, retention, load, (card, wanted, perDay) => {
      expect(computeDueDay(fsrs, card, TODAY, 'again', wanted, perDay)).toBe(TODAY + 1);
    }),
  );
});

test('a card that was graded Good returns within the fuzz around the ideal interval', () => {
  fc.assert(
    fc.property(introduced, retention, load, (card, wanted, perDay) => {
      const elapsed = Math.max(0, TODAY - card.lastDay);
      const raw = fsrs.intervalDays(computeNextMemory(fsrs, card, TODAY, 'good'), wanted);
      const range = computeFuzzRange(Math.min(Math.max(Math.round(raw), 1), MAX_INTERVAL_DAYS), elapsed);
      const days = computeDueDay(fsrs, card, TODAY, 'good', wanted, perDay) - TODAY;
      expect(days).toBeGreaterThanOrEqual(range.least);
      expect(days).toBeLessThanOrEqual(range.most);
    }),
  );
});

test('cards that were learnt together come back on different days, because the fuzz depends on the id of the card', () => {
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
  const { least, most } = computeFuzzRange(
    Math.round(fsrs.intervalDays(fsrs.next({ stability: 30, difficulty: 5 }, 30, 'good'), 0.9)),
    30,
  );
  expect([...days].sort((one, other) => one - other)).toEqual(
    Array.from({ length: most - least + 1 }, (_, index) => TODAY + least + index),
  );
});

test('Good chooses the day with the fewest cards, or of several such days the one that is nearest to the ideal', () => {
  const card = {
    card: 'lease',
    memory: { stability: 30, difficulty: 5 },
    lastDay: TODAY - 30,
    latestDay: TODAY - 30,
    reps: 4,
  };
  const ideal = Math.round(fsrs.intervalDays(computeNextMemory(fsrs, card, TODAY, 'good'), 0.9));
  const { least, most } = computeFuzzRange(ideal, 30);
  const full = new Map(Array.from({ length: most - least + 1 }, (_, index) => [TODAY + least + index, 20] as const));

  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, new Map())).toBe(TODAY + ideal);
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, full)).toBe(TODAY + ideal);
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, new Map([...full, [TODAY + most, 19]]))).toBe(TODAY + most);
  const twoLight = new Map([...full, [TODAY + ideal - 1, 3], [TODAY + ideal + 1, 3]]);
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, twoLight)).toBe(TODAY + ideal - 1);
  expect(computeDueDay(fsrs, card, TODAY, 'good', 0.9, new Map([[TODAY + ideal, 1]]))).toBe(TODAY + ideal - 1);
});

test('if the clock was set back, no time counts as passed', () => {
  fc.assert(
    fc.property(introduced, fc.constantFrom(...grades), fc.nat(3000), (card, grade, back) => {
      const state = computeNextMemory(fsrs, card, card.lastDay - back, grade);
      expect(state).toEqual(fsrs.next(card.memory, 0, grade));
      expect(computeDueDay(fsrs, card, card.lastDay - back, grade, 0.9)).toBeGreaterThan(card.lastDay - back);
    }),
  );
});

test('every day that a grade button can promise is accepted as possible, but a day that is a year later is not', () => {
  fc.assert(
    fc.property(anyCard, retention, load, fc.constantFrom(...grades), (card, wanted, load, grade) => {
      const after = computeNextMemory(fsrs, card, TODAY, grade);
      const promised = computeDueDay(fsrs, card, TODAY, grade, wanted, load);
      expect(isPlausibleDueDay(fsrs, after, TODAY, promised, wanted)).toBe(true);
    }),
  );
  const after = computeNextMemory(fsrs, newCard, TODAY, 'good');
  expect(isPlausibleDueDay(fsrs, after, TODAY, TODAY + 365, 0.9)).toBe(false);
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

test('Hard does not count as forgotten, so it never lowers the stability', () => {
  fc.assert(
    fc.property(introduced, (card) => {
      expect(computeNextMemory(fsrs, card, TODAY, 'hard').stability).toBeGreaterThanOrEqual(
        card.memory.stability - 1e-8,
      );
    }),
  );
});

test('a new card that is graded Good comes back in two days, as FSRS says', () => {
  expect(computeNextMemory(fsrs, newCard, TODAY, 'good').stability).toBeCloseTo(2.3065, 6);
  expect(dueDays(newCard, 0.9, undefined)).toMatchObject({ again: TODAY + 1, hard: TODAY + 1, good: TODAY + 2 });
});

test('the digest depends on the memory, the last day and the number of grades', () => {
  const card: CardMemory = {
    card: 'lease',
    memory: { stability: 12.5, difficulty: 5 },
    lastDay: TODAY,
    latestDay: TODAY,
    reps: 3,
  };
  const others: CardMemory[] = [
    newCard,
    { ...card, memory: { stability: 12.51, difficulty: 5 } },
    { ...card, memory: { stability: 12.5, difficulty: 5.01 } },
    { ...card, lastDay: TODAY - 1 },
    { ...card, reps: 4 },
    { ...card, memory: null },
  ];
  expect(new Set([card, ...others].map(computeMemoryDigest)).size).toBe(others.length + 1);
});

test('the digest ignores tiny differences in how browsers compute', () => {
  const card: CardMemory = {
    card: 'lease',
    memory: { stability: 12.34567, difficulty: 5.6789 },
    lastDay: TODAY,
    latestDay: TODAY,
    reps: 3,
  };
  const elsewhere = { ...card, memory: { stability: 12.34567 + 1e-8, difficulty: 5.6789 - 1e-8 } };
  expect(computeMemoryDigest(elsewhere)).toBe(computeMemoryDigest(card));
});

test('digests never change, because the logs of learners contain them', () => {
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
