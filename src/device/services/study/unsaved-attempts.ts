/**
 * Adds what's still in the journal to the attempts that were read from the log. On a full disk, answers can wait there
 * for days, and meanwhile the learner should see their result and continue from their last answer.
 */
import { acceptsAnswerTo } from '#study/assessment/attempt.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import type { AttemptRow, QuizHistoryRow } from '#study/progress/projections/rows.ts';
import { getEventSubjects } from '#study/progress/projections/subjects.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';

export interface AttemptRows {
  /** One assessment's attempts, by ID. */
  readonly rows: ReadonlyMap<string, AttemptRow>;
  readonly quizHistory: QuizHistoryRow;
}

type AttemptEvent = Extract<ProgressEvent, { readonly attempt: string }>;

export function addUnsavedEvents(
  stored: AttemptRows,
  entries: readonly JournalEntry[],
  { kind, topic }: Pick<Assessment, 'kind' | 'topic'>,
): AttemptRows {
  const rows = new Map(stored.rows);
  let { quizHistory } = stored;
  for (const event of entries.flatMap(toAttemptEvents)) {
    if (('topic' in event ? event.topic : event.module) !== topic) continue;
    const row = rows.get(event.attempt);
    // Skip what the log would refuse. That includes an entry that reached the log after the journal was read.
    if (row && ('item' in event ? !acceptsAnswerTo(row, event.item) : row.result !== null)) continue;
    rows.set(event.attempt, applyEventToRow(kind === 'check' ? 'check' : 'quiz', event.attempt, row, event, fsrs));
    if (getEventSubjects(event).includes('quizHistory:all')) {
      quizHistory = applyEventToRow('quizHistory', 'all', quizHistory, event, fsrs);
    }
  }
  return { rows, quizHistory };
}

const loggedKinds: Readonly<Record<string, AttemptEvent['kind']>> = {
  itemAnswered: 'checkAnswered',
  quizItemAnswered: 'quizAnswered',
};

/** The events have no place in the log and grade no card, because an attempt's rows need neither. */
function toAttemptEvents({ events, at, offset }: JournalEntry): readonly AttemptEvent[] {
  return events
    .filter((event) => 'attempt' in event)
    .map(
      (event) =>
        ({
          ...event,
          kind: loggedKinds[event.kind] ?? event.kind,
          outcome: null,
          at,
          offset,
        }) as unknown as AttemptEvent,
    );
}
