/** Reads attempts at checks, quizzes and the exam, and what a draw needs to know about them. */
import { ok, type Result } from '#base/result.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import { markAsSeen } from '#study/assessment/seen-rank.ts';
import type { QuestionHistory } from '#study/assessment/start-attempt.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { QuizHistoryRow } from '#study/progress/projections/rows.ts';
import type { Services } from '../services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readQuizRows, readQuizzes } from './read-quizzes.ts';
import { readStanding } from './read-standing.ts';

type Dependencies = Pick<Services, 'progress' | 'content'>;
type AssessmentKey = Pick<Assessment, 'kind' | 'topic'>;

export interface StoredAttempts {
  /** The attempts at this assessment, newest first. */
  readonly attempts: readonly DatedAttempt[];
  readonly standing: Standing;
  readonly quizHistory: QuizHistoryRow;
  readonly questionHistory: QuestionHistory;
}

export async function readAttempts(
  services: Dependencies,
  { kind, topic }: AssessmentKey,
): Promise<Result<StoredAttempts, StorageError>> {
  const { progress } = services;
  const [standing, quizzes, seen, practice] = await Promise.all([
    readStanding(services),
    readQuizzes(progress),
    progress.row('seenQuestions', 'all'),
    progress.row('practice', 'all'),
  ]);
  if (!standing.ok) return standing;
  if (!quizzes.ok) return quizzes;
  if (!seen.ok) return seen;
  if (!practice.ok) return practice;
  const quizHistory = quizzes.value.history;
  const attempts =
    kind === 'check'
      ? ok(standing.value.checks.filter(({ module }) => module === topic).toReversed())
      : await readQuizRows(progress, listAttemptIds(quizHistory, topic));
  if (!attempts.ok) return attempts;
  // The questions in an unfinished attempt count as seen, so that another attempt doesn't give their answers away.
  const reservedIds = [...standing.value.openAttempts.values(), ...quizzes.value.openAttempts.values()].flatMap(
    ({ items }) => items,
  );
  const questionHistory = {
    seenIds: markAsSeen(seen.value?.items ?? [], reservedIds),
    missedIds: (practice.value?.missed ?? []).map(({ item }) => item),
  };
  return ok({ attempts: attempts.value, standing: standing.value, quizHistory, questionHistory });
}

export const readAttempt = (
  { progress }: Dependencies,
  { kind }: AssessmentKey,
  attemptId: string,
): Promise<Result<DatedAttempt | undefined, StorageError>> =>
  progress.row(kind === 'check' ? 'check' : 'quiz', attemptId);

/** Lists the topic's finished attempts, newest first, after the last one to be started if that's unfinished. */
function listAttemptIds({ started, results }: QuizHistoryRow, topic: string): readonly string[] {
  const getIds = (entries: QuizHistoryRow['started']): readonly string[] =>
    entries.filter((entry) => entry.topic === topic).map(({ attempt }) => attempt);
  const finishedIds = getIds(results).toReversed();
  return [...getIds(started).filter((id) => !finishedIds.includes(id)), ...finishedIds];
}
