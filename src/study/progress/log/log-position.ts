import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import type { EventHead } from './event.ts';

/** When an event happened. The tick orders events within a study day. */
export interface LogPosition {
  readonly day: StudyDay;
  readonly tick: number;
}

export const getLogPosition = (event: EventHead): LogPosition => ({ day: toStudyDay(event), tick: event.tick });
