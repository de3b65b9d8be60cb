import type { CardHistory } from './card-history.ts';
import { recallProbability } from './forgetting-curve.ts';
import type { StudyDay } from './study-day.ts';

export interface RecallPoint {
  /** A study day, or a fraction between two. */
  readonly day: number;
  /** The mean probability of recall of the cards that had been graded by then. */
  readonly recall: number;
}

/** The forgetting curve of several cards together. */
export interface RecallCurve {
  /** From the first grade until today. A later day with grades has two points, one before them and one after. */
  readonly past: readonly RecallPoint[];
  /** From today on, if there were no more reviews. */
  readonly ahead: readonly RecallPoint[];
  /** The point after the grades of each day. */
  readonly reviews: readonly RecallPoint[];
  readonly first: RecallPoint;
  readonly now: RecallPoint;
  readonly last: RecallPoint;
}

const LEAST_DAYS_AHEAD = 7;
const STEPS_BETWEEN_REVIEWS = 16;

/** Returns `null` if no card has been graded by `today`. */
export function buildRecallCurve(histories: readonly CardHistory[], today: StudyDay): RecallCurve | null {
  const days = [...new Set(histories.flat().map(({ day }) => day))]
    .filter((day) => day <= today)
    .sort((one, other) => one - other);
  const [firstDay] = days;
  if (firstDay === undefined) return null;
  const pointOn = (day: number, gradedBy = day): RecallPoint => {
    const latest = histories.flatMap((history) => history.findLast((past) => past.day <= gradedBy) ?? []);
    const sum = latest.reduce((total, past) => total + recallProbability(past, day - past.day), 0);
    return { day, recall: sum / latest.length };
  };
  const fading = (from: StudyDay, to: StudyDay) =>
    Array.from({ length: STEPS_BETWEEN_REVIEWS + 1 }, (_, step) =>
      pointOn(from + ((to - from) * step) / STEPS_BETWEEN_REVIEWS, from),
    );
  const lastDay = today + Math.max(LEAST_DAYS_AHEAD, Math.round((today - firstDay) / 2));
  return {
    past: days.flatMap((day, index) => fading(day, days[index + 1] ?? today)),
    ahead: fading(today, lastDay),
    reviews: days.map((day) => pointOn(day)),
    first: pointOn(firstDay),
    now: pointOn(today),
    last: pointOn(lastDay, today),
  };
}
