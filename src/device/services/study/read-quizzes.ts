import { ok, type Result } from '#base/result.ts';
import { emptyQuizHistory } from '#study/progress/course/quiz-history.ts';
import type { Quizzes } from '#study/progress/course/quiz-status.ts';
import type { QuizRow } from '#study/progress/projections/rows.ts';
import type { Services } from '../services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/** Reads the results of the quizzes and exams, and the attempts that are under way. */
export async function readQuizzes(progress: Services['progress']): Promise<Result<Quizzes, StorageError>> {
  const historyRow = await progress.row('quizHistory', 'all');
  if (!historyRow.ok) return historyRow;
  const history = historyRow.value ?? emptyQuizHistory;
  const unfinished = history.started.filter(({ attempt }) =>
    history.results.every((result) => result.attempt !== attempt),
  );
  const rows = await readQuizRows(
    progress,
    unfinished.map(({ attempt }) => attempt),
  );
  if (!rows.ok) return rows;
  const openEntries = unfinished.flatMap(({ topic, attempt }) =>
    rows.value.filter((row) => row.attempt === attempt && row.answers.length > 0).map((row) => [topic, row] as const),
  );
  return ok({ history, openAttempts: new Map(openEntries) });
}

export async function readQuizRows(
  progress: Services['progress'],
  attemptIds: readonly string[],
): Promise<Result<readonly QuizRow[], StorageError>> {
  const rows: QuizRow[] = [];
  for (const result of await Promise.all(attemptIds.map((id) => progress.row('quiz', id)))) {
    if (!result.ok) return result;
    if (result.value) rows.push(result.value);
  }
  return ok(rows);
}
