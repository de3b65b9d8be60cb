import type { CardHistory, PastGrade } from '#study/scheduling/card-history.ts';
import type { Grade, MemoryModel } from '#study/scheduling/memory.ts';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import type { ClockCorrection } from '#study/progress/log/event-order.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import { listEffectiveEvents } from '#study/progress/projections/replay.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';

/**
 * Limits the history, because a longer table or curve would be hard to read. A card is rarely graded more often than
 * this.
 */
const MAX_HISTORY_GRADES = 24;

/** Replays a card's events like `replaySubject`, but returns its latest grades, each with the stability after it. */
export function replayCardHistory(
  cardId: string,
  events: readonly LogEvent[],
  corrections: readonly ClockCorrection[],
  model: MemoryModel,
): CardHistory {
  const history: PastGrade[] = [];
  let row: CardRow | undefined;
  for (const event of listEffectiveEvents(events, corrections)) {
    const previousRow = row;
    row = applyEventToRow('card', cardId, previousRow, event, model);
    const grade = getEventGrade(event);
    // A grade for an earlier major revision leaves the memory as it is.
    if (grade && row.memory && row.memory !== previousRow?.memory && row.lastDay !== null) {
      history.push({ day: row.lastDay, grade, stability: row.memory.stability });
    }
  }
  // `reps` counts only the grades since the last reset or major revision.
  return history.slice(history.length - Math.min(row?.reps ?? 0, MAX_HISTORY_GRADES));
}

function getEventGrade(event: ProgressEvent): Grade | undefined {
  if (event.kind === 'cardGraded') return event.grade;
  return 'outcome' in event ? event.outcome?.grade : undefined;
}
