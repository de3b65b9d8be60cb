/** Translates what another app knows about a card into our memory and due day. */
import { MAX_INTERVAL_DAYS } from '#study/scheduling/fuzz.ts';
import { type ImportedMemory, MAX_INTERVAL_TO_STABILITY_RATIO } from '#study/scheduling/imported-memory.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface ExternalSchedule {
  readonly dueDay: StudyDay;
  readonly lastDay: StudyDay;
  readonly intervalDays: number;
  /** How many times the scheduler SM-2 lets the interval grow, or 0 if that is not known. */
  readonly ease: number;
  /** Only an app with FSRS has these. */
  readonly stability?: number | undefined;
  readonly difficulty?: number | undefined;
}

export const clamp = (value: number, least: number, most: number): number => Math.min(Math.max(value, least), most);

export function toImportedMemory(other: ExternalSchedule, today: StudyDay): ImportedMemory {
  const intervalDays = clamp(other.intervalDays, 1, MAX_INTERVAL_DAYS);
  const lastDay = Math.floor(clamp(other.lastDay, 0, today));
  const dueDay = Math.floor(clamp(other.dueDay, lastDay, lastDay + MAX_INTERVAL_DAYS));
  // A due date that was set by hand can lie far beyond what the memory allows.
  const leastStability = Math.max(0.1, (dueDay - lastDay) / MAX_INTERVAL_TO_STABILITY_RATIO);
  return {
    stability: rounded(clamp(other.stability ?? intervalDays, leastStability, MAX_INTERVAL_DAYS)),
    difficulty: rounded(clamp(other.difficulty ?? difficultyOf(other.ease || 2.5, intervalDays), 1, 10)),
    lastDay,
    dueDay,
  };
}

/**
 * Without FSRS, an interval stands for the stability. The difficulty is the one at which FSRS-6, with its published
 * weights 8 to 10, would let that interval grow by the card's ease.
 */
const difficultyOf = (ease: number, stability: number): number =>
  11 - (ease - 1) / (Math.exp(1.8722) * stability ** -0.1666 * Math.expm1(0.1 * 0.796));

const rounded = (value: number): number => Math.round(value * 100) / 100;
