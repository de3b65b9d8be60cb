/**
 * Adds what's still in the journal to the attempts that were read from the log. On a full disk, answers can wait there
 * for days, and meanwhile the learner should see their result and continue from their last answer.
 */
import { acceptsAnswerTo } from '#study/assessment/attempt.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import { CASE_TOPIC } from '#study/progress/course/quiz-history.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import type { AttemptRow, PracticeRow, QuizHistoryRow } from '#study/progress/projections/rows.ts';
import { getEventSubjects } from '#study/progress/projections/subjects.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';

export interface AttemptRows {
  /** One assessment's attempts, by ID. */
  readonly rows: ReadonlyMap<string, AttemptRow>;
  readonly quizHistory: QuizHistoryRow;
  readonly practice: PracticeRow | undefined;
}

type AttemptEvent = Extract<ProgressEvent, { readonly attempt: string }>;

export function addUnsavedEvents(
  stored: AttemptRows,
  entries: readonly JournalEntry[],
  { kind, topic }: Pick<Assessment, 'kind' | 'topic'>,
): AttemptRows {
  const rows = new Map(stored.rows);
  let { quizHistory, practice } = stored;
  for (const event of entries.flatMap(toAttemptEvents)) {
    if (getTopic(event) !== topic) continue;
    if (kind === 'case') {
      practice = applyEventToRow('practice', 'all', practice, event, fsrs);
      continue;
    }
    const row = rows.get(event.attempt);
    // Skip what the log would refuse. That includes an entry that reached the log after the journal was read.
    const itemId = 'item' in event ? event.item : 'case' in event && event.case;
    if (row && (itemId ? !acceptsAnswerTo(row, itemId) : row.result !== null)) continue;
    rows.set(event.attempt, applyEventToRow(kind === 'check' ? 'check' : 'quiz', event.attempt, row, event, fsrs));
    if (getEventSubjects(event).includes('quizHistory:all')) {
      quizHistory = applyEventToRow('quizHistory', 'all', quizHistory, event, fsrs);
    }
  }
  return { rows, quizHistory, practice };
}

function getTopic(event: AttemptEvent): string {
  if (event.kind === 'caseStarted') return CASE_TOPIC;
  return 'topic' in event ? event.topic : event.module;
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
