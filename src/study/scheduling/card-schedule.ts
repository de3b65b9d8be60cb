/**
 * Decides on which study day a card returns. The memory model gives the interval, and this file turns it into a day.
 * The result is the same on every device, so that a card returns on the day that the button promised. This file knows
 * nothing about queues or events.
 */
import { unreachable } from '#base/assert.ts';
import { hashText } from '#base/random.ts';
import { type DayRange, pickFuzzedDay, computeFuzzRange, MAX_INTERVAL_DAYS } from './fuzz.ts';
import { isInGap, type ReviewGap } from './last-gap.ts';
import type { Grade, MemoryModel, MemoryState } from './memory.ts';
import { isImpossibleDay } from './next-day.ts';
import type { StudyDay } from './study-day.ts';

/** What scheduling must know about a card before a grade. */
export interface CardMemory {
  readonly card: string;
  /** `null` while the card is new. */
  readonly memory: MemoryState | null;
  /**
   * The study day of the last grade. It does not get earlier if the clock is set back by a day, as on a journey west.
   */
  readonly lastDay: StudyDay | null;
  /** The latest study day of any grade. It is after `lastDay` only if a clock was wrong. */
  readonly latestDay: StudyDay | null;
  /** How many grades it has had. */
  readonly reps: number;
  readonly lastGap?: ReviewGap | undefined;
}

type Success = Exclude<Grade, 'again'>;

/** How many cards are due on each day; a day that is missing has none. */
type Load = ReadonlyMap<StudyDay, number>;

/**
 * The card's memory after a grade on `day`. If the card was already graded on that day, or if the clock was set back,
 * no time counts as passed. If the clock has returned from a jump ahead, the card loses what the jump had earned it.
 */
export function computeNextMemory(memory: MemoryModel, before: CardMemory, day: StudyDay, grade: Grade): MemoryState {
  const next = memory.next(before.memory, countDaysSinceGrade(before, day), grade);
  const { lastGap, lastDay } = before;
  if (!lastGap || !isImpossibleDay(lastDay, day) || !isInGap(lastGap, day)) return next;
  const withoutJump = memory.next(lastGap.memory, day - lastGap.from, grade);
  return withoutJump.stability < next.stability ? withoutJump : next;
}

/**
 * The study day on which a card that is graded on `day` becomes due. It is tomorrow at the earliest, and hard ≤ good <
 * easy (equal only at the longest interval). After Again, it is always the next study day; `session.ts` also brings the
 * card back within the session. With `load`, this is the day with the fewest due cards within the fuzz range. Without
 * it, the card's id decides. A replay must leave `leastGoodDays` alone, so that old logs keep their due days.
 */
export function computeDueDay(
  memory: MemoryModel,
  before: CardMemory,
  day: StudyDay,
  grade: Grade,
  retention: number,
  load?: Load,
  leastGoodDays = 1,
): StudyDay {
  const intervalDays = (of: Success, bounds: DayRange): number => {
    const idealDays = idealIntervalDays(memory, computeNextMemory(memory, before, day, of), retention);
    const range = within(computeFuzzRange(idealDays, countDaysSinceGrade(before, day)), bounds);
    return load === undefined
      ? pickFuzzedDay(range, before.card, before.reps)
      : leastLoadedDay(range, idealDays, (days) => load.get(day + days) ?? 0);
  };
  const goodDays = (): number => intervalDays('good', { least: leastGoodDays, most: MAX_INTERVAL_DAYS });
  switch (grade) {
    case 'again':
      return day + 1;
    case 'hard':
      return day + intervalDays('hard', { least: 1, most: goodDays() });
    case 'good':
      return day + goodDays();
    case 'easy':
      return day + intervalDays('easy', { least: goodDays() + 1, most: MAX_INTERVAL_DAYS });
    default:
      return unreachable(grade);
  }
}

/**
 * A card that's recalled on a later day gets at least one day off. Otherwise, a few misses can leave it so unstable that
 * Good means "tomorrow" ten times in a row.
 */
export const getMinDaysAfterGood = (daysSinceGrade: number): number => (daysSinceGrade > 0 ? 2 : 1);

/**
 * Whether a grade on `day` can have promised this due day, given the memory after the grade. The limit is more generous
 * than fuzz and load balancing need. It rejects due days that are wrong because the day changed between the promise
 * and the grade, or because a file was forged.
 */
export function isPlausibleDueDay(
  memory: MemoryModel,
  after: MemoryState,
  day: StudyDay,
  promised: StudyDay,
  retention: number,
): boolean {
  return (
    promised > day && promised - day <= Math.min(2 * idealIntervalDays(memory, after, retention) + 7, MAX_INTERVAL_DAYS)
  );
}

/**
 * A short text that is the same for the same memory, last day and number of grades. Stability and difficulty are
 * rounded to four decimals, because JavaScript engines differ in the last bits of `Math.exp` and `Math.pow`.
 */
export function computeMemoryDigest({ memory, lastDay, reps }: CardMemory): string {
  const state = memory === null ? 'new' : `${fourDecimals(memory.stability)} ${fourDecimals(memory.difficulty)}`;
  return hashText(`${state} ${lastDay} ${reps}`).toString(36);
}

/** A whole number of ten-thousandths, because a whole number becomes text several times faster than a fraction. */
const fourDecimals = (value: number): number => Math.round(value * 10_000);

/**
 * The study day on which a card was last seen, judged on `day`. This is the latest day of any grade, unless that day is
 * still to come. The day of the last grade would be wrong if the clock was behind for a while: a card that was seen
 * yesterday could then count as remembered for years.
 */
export function getLastSeenDay({ lastDay, latestDay }: CardMemory, day: StudyDay): StudyDay | null {
  return isImpossibleDay(latestDay, day) ? lastDay : latestDay;
}

/** Whole study days since the last grade. It is 0 before the first grade, or if the clock was set back. */
export function countDaysSinceGrade(before: CardMemory, day: StudyDay): number {
  return Math.max(0, day - (getLastSeenDay(before, day) ?? day));
}

/** The interval before fuzz: whole days, at least one. */
function idealIntervalDays(memory: MemoryModel, state: MemoryState, retention: number): number {
  return clamp(Math.round(memory.intervalDays(state, retention)), { least: 1, most: MAX_INTERVAL_DAYS });
}

/**
 * The part of a range that lies within the bounds, or the nearest bound if no part does. If the bounds contradict each
 * other, the upper one wins.
 */
function within(range: DayRange, bounds: DayRange): DayRange {
  return { least: clamp(range.least, bounds), most: clamp(range.most, bounds) };
}

function clamp(days: number, { least, most }: DayRange): number {
  return Math.min(Math.max(days, least), most);
}

/**
 * The day with the fewest due cards. If several days are equal, the one nearest to the ideal interval wins, and then
 * the earlier one.
 */
function leastLoadedDay({ least, most }: DayRange, idealDays: number, loadOf: (days: number) => number): number {
  let best = least;
  for (let days = least + 1; days <= most; days++) {
    const lighter = loadOf(days) - loadOf(best);
    const nearer = Math.abs(days - idealDays) - Math.abs(best - idealDays);
    if (lighter < 0 || (lighter === 0 && nearer < 0)) best = days;
  }
  return best;
}
