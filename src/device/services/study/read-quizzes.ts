import { ok, type Result } from '#base/result.ts';
import { emptyQuizHistory, listResults } from '#study/progress/course/quiz-history.ts';
import type { Quizzes } from '#study/progress/course/quiz-status.ts';
import type { AttemptRow } from '#study/progress/projections/rows.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Services } from '../services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/** Reads the results of the quizzes and exams, and the attempts that are under way. */
export async function readQuizzes({
  progress,
  clock,
}: Pick<Services, 'progress' | 'clock'>): Promise<Result<Quizzes, StorageError>> {
  const historyRow = await progress.row('quizHistory', 'all');
  if (!historyRow.ok) return historyRow;
  const history = historyRow.value ?? emptyQuizHistory;
  const today = toStudyDay(clock.now());
  const unfinished = history.started.filter(({ topic, attempt }) =>
    listResults(history, topic, today).every((result) => result.attempt !== attempt),
  );
  const rows = await readAttemptRows(
    progress,
    'quiz',
    unfinished.map(({ attempt }) => attempt),
  );
  if (!rows.ok) return rows;
  const openEntries = unfinished.flatMap(({ topic, attempt }) =>
    rows.value.filter((row) => row.attempt === attempt && row.answers.length > 0).map((row) => [topic, row] as const),
  );
  return ok({ history, openAttempts: new Map(openEntries) });
}

export async function readAttemptRows(
  progress: Services['progress'],
  kind: 'check' | 'quiz',
  attemptIds: readonly string[],
): Promise<Result<readonly AttemptRow[], StorageError>> {
  const rows: AttemptRow[] = [];
  for (const result of await Promise.all(attemptIds.map((id) => progress.row(kind, id)))) {
    if (!result.ok) return result;
    if (result.value) rows.push(result.value);
  }
  return ok(rows);
}
