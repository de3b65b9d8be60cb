import { MAX_INTERVAL_DAYS } from './fuzz.ts';
import type { MemoryState } from './memory.ts';
import type { StudyDay } from './study-day.ts';

/** What another app knew about a card when the learner left it. */
export interface ImportedMemory extends MemoryState {
  /** The study day of the last review there. */
  readonly lastDay: StudyDay;
  readonly dueDay: StudyDay;
}

/** At the lowest retention that Anki offers, an interval is about nine times the stability, so this is generous. */
export const MAX_INTERVAL_TO_STABILITY_RATIO = 20;

/** Like a promised day, an imported one never keeps a card away for longer than its memory allows. */
export const clampImportedDueDay = ({ stability, lastDay, dueDay }: ImportedMemory): StudyDay =>
  Math.min(dueDay, lastDay + Math.min(Math.ceil(stability * MAX_INTERVAL_TO_STABILITY_RATIO), MAX_INTERVAL_DAYS));
