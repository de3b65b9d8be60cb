import type { CardHistory } from './card-history.ts';
import { recallProbability } from './forgetting-curve.ts';
import type { StudyDay } from './study-day.ts';

export interface RecallPoint {
  /** A study day, which can be fractional. */
  readonly day: number;
  /** The mean probability of recall across the cards that had been graded by then. */
  readonly recall: number;
}

/** The combined forgetting curve of several cards. */
export interface RecallCurve {
  /**
   * From the first grade until today. Each later day with grades has two points: one before the grades and one after.
   */
  readonly past: readonly RecallPoint[];
  /** The forecast from today onwards, assuming no more reviews. */
  readonly ahead: readonly RecallPoint[];
  /** One point for each day with grades, showing the recall just after them. */
  readonly reviews: readonly RecallPoint[];
  /** The point on the day of the first grade. */
  readonly first: RecallPoint;
  /** Today's point. */
  readonly now: RecallPoint;
  /** The point at the end of the forecast. */
  readonly last: RecallPoint;
}

const MIN_FORECAST_DAYS = 7;
/** How many line segments approximate the curve between two days with grades, or in the forecast. */
const SEGMENTS_PER_DECAY = 16;

/** Returns `null` if no card has been graded by `today`. */
export function buildRecallCurve(histories: readonly CardHistory[], today: StudyDay): RecallCurve | null {
  const gradeDays = [...new Set(histories.flat().map(({ day }) => day))]
    .filter((day) => day <= today)
    .sort((a, b) => a - b);
  const [firstDay] = gradeDays;
  if (firstDay === undefined) return null;
  // Only the grades up to `gradeCutoffDay` are taken into account.
  const computePoint = (day: number, gradeCutoffDay = day): RecallPoint => {
    const latestGrades = histories.flatMap((history) => history.findLast((grade) => grade.day <= gradeCutoffDay) ?? []);
    const recallSum = latestGrades.reduce((total, grade) => total + recallProbability(grade, day - grade.day), 0);
    return { day, recall: recallSum / latestGrades.length };
  };
  const sampleDecay = (from: StudyDay, to: StudyDay) =>
    Array.from({ length: SEGMENTS_PER_DECAY + 1 }, (_, step) =>
      computePoint(from + ((to - from) * step) / SEGMENTS_PER_DECAY, from),
    );
  // The forecast is half as long as the history, but at least a week.
  const forecastEndDay = today + Math.max(MIN_FORECAST_DAYS, Math.round((today - firstDay) / 2));
  return {
    past: gradeDays.flatMap((day, index) => sampleDecay(day, gradeDays[index + 1] ?? today)),
    ahead: sampleDecay(today, forecastEndDay),
    reviews: gradeDays.map((day) => computePoint(day)),
    first: computePoint(firstDay),
    now: computePoint(today),
    last: computePoint(forecastEndDay, today),
  };
}
