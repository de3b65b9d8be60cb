import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';

const isGrade = (event: LogEvent): event is Extract<ProgressEvent, { kind: 'cardGraded' }> =>
  event.kind === 'cardGraded';

/**
 * Returns the events that undo the grades among `events`. Each one records the study day of its grade, which may
 * already have ended.
 */
export const buildGradeUndoEvents = (events: readonly LogEvent[]): readonly EventBody[] =>
  events
    .filter(isGrade)
    .map((event) => ({ kind: 'gradeUndone', target: event.id, card: event.card, day: toStudyDay(event) }));
