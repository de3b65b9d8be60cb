import { hashText, createRandom } from '#base/random.ts';

/** The longest interval: a hundred years, which is also the largest stability. */
export const MAX_INTERVAL_DAYS = 36_500;

/** Whole days from today, both ends included. */
export interface DayRange {
  readonly least: number;
  readonly most: number;
}

/** The longer the interval, the smaller the share of it that fuzz may add or subtract. */
const BANDS = [
  { start: 2.5, end: 7, factor: 0.15 },
  { start: 7, end: 20, factor: 0.1 },
  { start: 20, end: Number.POSITIVE_INFINITY, factor: 0.05 },
];

/**
 * The days on which a card may become due. Fuzz spreads cards that were learnt together, so that they do not always
 * return together. The widths are those of ts-fsrs (`get_fuzz_range`), written out here so that only grading loads the
 * library. If the interval is longer than the time since the last grade, every day in the range is too.
 */
export function computeFuzzRange(intervalDays: number, elapsedDays: number): DayRange {
  if (intervalDays < 2.5) return { least: intervalDays, most: intervalDays };
  const delta = BANDS.reduce(
    (sum, { start, end, factor }) => sum + factor * Math.max(Math.min(intervalDays, end) - start, 0),
    1,
  );
  const most = Math.min(Math.round(intervalDays + delta), MAX_INTERVAL_DAYS);
  const least = Math.max(2, Math.round(intervalDays - delta), intervalDays > elapsedDays ? elapsedDays + 1 : 0);
  return { least: Math.min(least, most), most };
}

/** Chooses a day of the range by the card's id and its number of grades, so that every device chooses the same day. */
export function pickFuzzedDay({ least, most }: DayRange, card: string, reps: number): number {
  const share = createRandom(hashText(`${card} ${reps}`))();
  return least + Math.floor(share * (most - least + 1));
}
