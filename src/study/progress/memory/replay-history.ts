import type { CardHistory, PastGrade } from '#study/scheduling/card-history.ts';
import type { Grade, MemoryModel } from '#study/scheduling/memory.ts';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import type { ClockCorrection } from '#study/progress/log/event-order.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import { listEffectiveEvents } from '#study/progress/projections/replay.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';

/** A card is rarely graded this often, and a longer table or curve would be hard to read. */
const MOST_GRADES = 24;

/** Like `replaySubject` for a card, but returns what each grade did to its memory. */
export function replayCardHistory(
  card: string,
  events: readonly LogEvent[],
  corrections: readonly ClockCorrection[],
  memory: MemoryModel,
): CardHistory {
  const history: PastGrade[] = [];
  let row: CardRow | undefined;
  for (const event of listEffectiveEvents(events, corrections)) {
    const before = row;
    row = applyEventToRow('card', card, before, event, memory);
    const grade = gradeIn(event);
    // A grade for an earlier major revision leaves the row as it is.
    if (grade && row !== before && row.memory && row.lastDay !== null) {
      history.push({ day: row.lastDay, grade, stability: row.memory.stability });
    }
  }
  // `reps` counts only the grades since the last reset or major revision.
  return history.slice(history.length - Math.min(row?.reps ?? 0, MOST_GRADES));
}

function gradeIn(event: ProgressEvent): Grade | undefined {
  if (event.kind === 'cardGraded') return event.grade;
  return event.kind === 'checkAnswered' || event.kind === 'puzzlePredicted' ? event.outcome?.grade : undefined;
}
