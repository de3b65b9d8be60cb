import { hashText, createRandom } from '#base/random.ts';

/** A hundred years, which is also the maximum stability. */
export const MAX_INTERVAL_DAYS = 36_500;

/** An inclusive range of intervals, in whole days from today. */
export interface DayRange {
  readonly minDays: number;
  readonly maxDays: number;
}

/**
 * The longer the interval, the smaller the fraction of it that fuzz can add or subtract. `start` and `end` are in days.
 */
const FUZZ_BANDS = [
  { start: 2.5, end: 7, factor: 0.15 },
  { start: 7, end: 20, factor: 0.1 },
  { start: 20, end: Number.POSITIVE_INFINITY, factor: 0.05 },
];

/**
 * Returns the range of intervals that a card can be given. Fuzz spreads out cards that were learnt together, so that
 * they don't always come back together. The widths are copied from ts-fsrs (`getFuzzRange`), so that only grading has
 * to load the library. If the interval is longer than the time since the last grade, so is every interval in the range.
 */
export function computeFuzzRange(intervalDays: number, elapsedDays: number): DayRange {
  // Intervals of one or two days are below the first band, and get no fuzz.
  if (intervalDays < 2.5) return { minDays: intervalDays, maxDays: intervalDays };
  // The fuzz in each direction: one day, plus a fraction of the part of the interval that falls in each band.
  const fuzzDays = FUZZ_BANDS.reduce(
    (sum, { start, end, factor }) => sum + factor * Math.max(Math.min(intervalDays, end) - start, 0),
    1,
  );
  const maxDays = Math.min(Math.round(intervalDays + fuzzDays), MAX_INTERVAL_DAYS);
  const minDays = Math.max(2, Math.round(intervalDays - fuzzDays), intervalDays > elapsedDays ? elapsedDays + 1 : 0);
  return { minDays: Math.min(minDays, maxDays), maxDays };
}

/**
 * Picks an interval from the range, seeded by the card's ID and number of grades so that every device picks the same
 * one.
 */
export function pickFuzzedInterval({ minDays, maxDays }: DayRange, cardId: string, reps: number): number {
  const fraction = createRandom(hashText(`${cardId} ${reps}`))();
  return minDays + Math.floor(fraction * (maxDays - minDays + 1));
}
