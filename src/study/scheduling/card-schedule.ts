/**
 * Decides on which study day a card is next due. The memory model gives an interval, and this file turns it into a day.
 * The result is the same on every device, so a card comes back on the day that the grade button promised. This file
 * doesn't depend on queues or events.
 */
import { unreachable } from '#base/assert.ts';
import { hashText } from '#base/random.ts';
import { type DayRange, pickFuzzedInterval, computeFuzzRange, MAX_INTERVAL_DAYS } from './fuzz.ts';
import { isInGap, type ReviewGap } from './last-gap.ts';
import type { Grade, MemoryModel, MemoryState } from './memory.ts';
import { isImpossibleDay } from './next-day.ts';
import type { StudyDay } from './study-day.ts';

/** The state that scheduling needs about a card before it's graded. */
export interface CardMemory {
  readonly card: string;
  /** `null` while the card is new. */
  readonly memory: MemoryState | null;
  /**
   * The study day of the last grade. It doesn't move backwards if the clock is set back by a day, as when travelling
   * west.
   */
  readonly lastDay: StudyDay | null;
  /** The latest study day of any grade. It's only later than `lastDay` if a clock was wrong. */
  readonly latestDay: StudyDay | null;
  /** How many times the card has been graded. */
  readonly reps: number;
  /** The last long gap between grades, which is kept in case it came from a wrong clock (see `last-gap.ts`). */
  readonly lastGap?: ReviewGap | undefined;
}

type PassingGrade = Exclude<Grade, 'again'>;

/** The number of cards due on each day. Days with none can be left out. */
type DueCountsByDay = ReadonlyMap<StudyDay, number>;

/**
 * Returns the card's memory after a grade on `day`. No time counts as having passed if the card was already graded that
 * day, or if the clock was set back. If the clock jumped ahead and has since been corrected, the card loses the
 * stability that it gained from the jump.
 */
export function computeNextMemory(model: MemoryModel, before: CardMemory, day: StudyDay, grade: Grade): MemoryState {
  const nextMemory = model.next(before.memory, countDaysSinceGrade(before, day), grade);
  const { lastGap, lastDay } = before;
  if (!lastGap || !isImpossibleDay(lastDay, day) || !isInGap(lastGap, day)) return nextMemory;
  const memoryWithoutJump = model.next(lastGap.memory, day - lastGap.from, grade);
  return memoryWithoutJump.stability < nextMemory.stability ? memoryWithoutJump : nextMemory;
}

/**
 * Returns the study day on which a card graded on `day` is next due. That's tomorrow at the earliest, and hard ≤ good <
 * easy (good only equals easy at the maximum interval). After Again it's always the next study day, although
 * `session.ts` also repeats the card within the session.
 *
 * With `dueCounts`, this picks the day in the fuzz range that has the fewest due cards. Without it, the day is derived
 * from the card's ID and number of grades. `minGoodDays` is the shortest interval for Good. A replay must use its
 * default, so that old logs keep their due days.
 */
export function computeDueDay(
  model: MemoryModel,
  before: CardMemory,
  day: StudyDay,
  grade: Grade,
  retention: number,
  dueCounts?: DueCountsByDay,
  minGoodDays = 1,
): StudyDay {
  const pickInterval = (passingGrade: PassingGrade, bounds: DayRange): number => {
    const idealDays = computeIdealInterval(model, computeNextMemory(model, before, day, passingGrade), retention);
    const range = clampRange(computeFuzzRange(idealDays, countDaysSinceGrade(before, day)), bounds);
    return dueCounts === undefined
      ? pickFuzzedInterval(range, before.card, before.reps)
      : findLeastBusyInterval(range, idealDays, (days) => dueCounts.get(day + days) ?? 0);
  };
  const pickGoodInterval = (): number => pickInterval('good', { minDays: minGoodDays, maxDays: MAX_INTERVAL_DAYS });
  switch (grade) {
    case 'again':
      return day + 1;
    case 'hard':
      return day + pickInterval('hard', { minDays: 1, maxDays: pickGoodInterval() });
    case 'good':
      return day + pickGoodInterval();
    case 'easy':
      return day + pickInterval('easy', { minDays: pickGoodInterval() + 1, maxDays: MAX_INTERVAL_DAYS });
    default:
      return unreachable(grade);
  }
}

/**
 * Returns the shortest interval for Good, in days. If a card is recalled on a later day than its last grade, that's 2,
 * so it skips at least one day. Otherwise, a few misses can leave its stability so low that Good means "tomorrow" ten
 * times in a row.
 */
export const getMinDaysAfterGood = (daysSinceGrade: number): number => (daysSinceGrade > 0 ? 2 : 1);

/**
 * Whether a grade on `day` could have produced this due day, given the memory after the grade. The limit, twice the
 * ideal interval plus a week, is more generous than fuzz and load balancing need. It rejects due days that are wrong
 * because the study day changed between showing the button and pressing it, or because a file was forged.
 */
export function isPlausibleDueDay(
  model: MemoryModel,
  memoryAfter: MemoryState,
  day: StudyDay,
  dueDay: StudyDay,
  retention: number,
): boolean {
  return (
    dueDay > day &&
    dueDay - day <= Math.min(2 * computeIdealInterval(model, memoryAfter, retention) + 7, MAX_INTERVAL_DAYS)
  );
}

/**
 * Returns a short hash of a card's memory, last day and number of grades. Stability and difficulty are rounded to four
 * decimal places, because JavaScript engines differ in the last bits of `Math.exp` and `Math.pow`.
 */
export function computeMemoryDigest({ memory, lastDay, reps }: CardMemory): string {
  const state =
    memory === null ? 'new' : `${toTenThousandths(memory.stability)} ${toTenThousandths(memory.difficulty)}`;
  return hashText(`${state} ${lastDay} ${reps}`).toString(36);
}

/** Returns an integer, because converting an integer to a string is several times faster than converting a fraction. */
const toTenThousandths = (value: number): number => Math.round(value * 10_000);

/**
 * Returns the study day of the card's last grade, as of `day`. That's `latestDay`, unless it's impossibly far in the
 * future. `lastDay` is only the fallback, because a clock that was behind for a while pulls it into the past, and a
 * card seen yesterday could then appear to have been remembered for years.
 */
export function getLastSeenDay({ lastDay, latestDay }: CardMemory, day: StudyDay): StudyDay | null {
  return isImpossibleDay(latestDay, day) ? lastDay : latestDay;
}

/** Counts the whole study days since the last grade. Returns 0 before the first grade, or if the clock was set back. */
export function countDaysSinceGrade(before: CardMemory, day: StudyDay): number {
  return Math.max(0, day - (getLastSeenDay(before, day) ?? day));
}

/** Returns the interval before fuzz, in whole days and at least 1. */
function computeIdealInterval(model: MemoryModel, state: MemoryState, retention: number): number {
  return clamp(Math.round(model.intervalDays(state, retention)), { minDays: 1, maxDays: MAX_INTERVAL_DAYS });
}

/**
 * Returns the part of a range that's within the bounds, or the nearest bound if they don't overlap. If the bounds
 * contradict each other, the upper one wins.
 */
function clampRange(range: DayRange, bounds: DayRange): DayRange {
  return { minDays: clamp(range.minDays, bounds), maxDays: clamp(range.maxDays, bounds) };
}

function clamp(days: number, { minDays, maxDays }: DayRange): number {
  return Math.min(Math.max(days, minDays), maxDays);
}

/**
 * Returns the interval that lands on the day with the fewest due cards. Ties go to the one nearest the ideal interval,
 * and then to the shorter one.
 */
function findLeastBusyInterval(
  { minDays, maxDays }: DayRange,
  idealDays: number,
  countDueAfter: (days: number) => number,
): number {
  let bestDays = minDays;
  for (let days = minDays + 1; days <= maxDays; days++) {
    const loadDifference = countDueAfter(days) - countDueAfter(bestDays);
    const distanceDifference = Math.abs(days - idealDays) - Math.abs(bestDays - idealDays);
    if (loadDifference < 0 || (loadDifference === 0 && distanceDifference < 0)) bestDays = days;
  }
  return bestDays;
}
