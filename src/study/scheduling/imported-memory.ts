import { MAX_INTERVAL_DAYS } from './fuzz.ts';
import type { MemoryState } from './memory.ts';
import type { StudyDay } from './study-day.ts';

/** A card's memory state and schedule, as exported from another app. */
export interface ImportedMemory extends MemoryState {
  /** The study day of the last review in that app. */
  readonly lastDay: StudyDay;
  readonly dueDay: StudyDay;
}

/** At the lowest retention that Anki offers, an interval is about nine times the stability, so this is generous. */
export const MAX_INTERVAL_TO_STABILITY_RATIO = 20;

/**
 * Caps an imported due day at what the card's stability can justify, much as `isPlausibleDueDay` limits a logged one.
 */
export const clampImportedDueDay = ({ stability, lastDay, dueDay }: ImportedMemory): StudyDay =>
  Math.min(dueDay, lastDay + Math.min(Math.ceil(stability * MAX_INTERVAL_TO_STABILITY_RATIO), MAX_INTERVAL_DAYS));
