/** Converts a card's schedule from another app to our memory state and due day. */
import { MAX_INTERVAL_DAYS } from '#study/scheduling/fuzz.ts';
import { type ImportedMemory, MAX_INTERVAL_TO_STABILITY_RATIO } from '#study/scheduling/imported-memory.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface ExternalSchedule {
  readonly dueDay: StudyDay;
  /** The day of the last review. */
  readonly lastDay: StudyDay;
  readonly intervalDays: number;
  /** The SM-2 ease, which is the factor by which the interval grows, or 0 if unknown. */
  readonly ease: number;
  /** Stability and difficulty are only available from apps that use FSRS. */
  readonly stability?: number | undefined;
  readonly difficulty?: number | undefined;
}

export const clamp = (value: number, min: number, max: number): number => Math.min(Math.max(value, min), max);

/** Clamps each value to the range that we support, and estimates the stability and difficulty if they're missing. */
export function toImportedMemory(schedule: ExternalSchedule, today: StudyDay): ImportedMemory {
  const intervalDays = clamp(schedule.intervalDays, 1, MAX_INTERVAL_DAYS);
  const lastDay = Math.floor(clamp(schedule.lastDay, 0, today));
  const dueDay = Math.floor(clamp(schedule.dueDay, lastDay, lastDay + MAX_INTERVAL_DAYS));
  // A manually set due date can be much later than the memory state would allow.
  const minStability = Math.max(0.1, (dueDay - lastDay) / MAX_INTERVAL_TO_STABILITY_RATIO);
  return {
    stability: roundToTwoDecimals(clamp(schedule.stability ?? intervalDays, minStability, MAX_INTERVAL_DAYS)),
    difficulty: roundToTwoDecimals(
      // 2.5 is SM-2's starting ease, and FSRS difficulty runs from 1 to 10.
      clamp(schedule.difficulty ?? estimateDifficulty(schedule.ease || 2.5, intervalDays), 1, 10),
    ),
    lastDay,
    dueDay,
  };
}

/**
 * Without FSRS data, we use the interval as the stability. This returns the difficulty at which FSRS-6, with its
 * published weights 8 to 10, would grow that interval by the card's ease. The 0.1 is 1 minus a recall probability of
 * 90%.
 */
const estimateDifficulty = (ease: number, stability: number): number =>
  11 - (ease - 1) / (Math.exp(1.8722) * stability ** -0.1666 * Math.expm1(0.1 * 0.796));

const roundToTwoDecimals = (value: number): number => Math.round(value * 100) / 100;
