/** Reads attempts at checks, quizzes, the exam and cases, and what a draw needs to know about them. */
import { ok, type Result } from '#base/result.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import { markAsSeen } from '#study/assessment/seen-rank.ts';
import type { QuestionHistory } from '#study/assessment/start-attempt.ts';
import { listCaseAttempts } from '#study/progress/course/case-attempts.ts';
import { applyQuizResults, listFinishes, listQuizAttemptIds } from '#study/progress/course/list-attempts.ts';
import { listResults } from '#study/progress/course/quiz-history.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { QuizHistoryRow } from '#study/progress/projections/rows.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';
import type { Services } from '../services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readQuizRows, readQuizzes } from './read-quizzes.ts';
import { readStanding } from './read-standing.ts';

export interface StoredAttempts {
  /** The attempts at this assessment, newest first, with one entry for each result. */
  readonly attempts: readonly DatedAttempt[];
  readonly standing: Standing;
  readonly quizHistory: QuizHistoryRow;
  readonly questionHistory: QuestionHistory;
}

interface ReadOptions {
  /** A quiz or exam that was left for a new attempt is only listed if it has this ID. */
  readonly includedId?: string | undefined;
  /** The journal's entries that couldn't be written. They're treated as if they were in the log. */
  readonly unsavedEntries?: readonly JournalEntry[];
}

export async function readAttempts(
  services: Pick<Services, 'progress' | 'content' | 'clock'>,
  assessment: Pick<Assessment, 'kind' | 'topic'>,
  { includedId, unsavedEntries = [] }: ReadOptions = {},
): Promise<Result<StoredAttempts, StorageError>> {
  const { progress, clock } = services;
  const { kind, topic } = assessment;
  const [standing, quizzes, seen, practice] = await Promise.all([
    readStanding(services),
    readQuizzes(services),
    progress.row('seenQuestions', 'all'),
    progress.row('practice', 'all'),
  ]);
  if (!standing.ok) return standing;
  if (!quizzes.ok) return quizzes;
  if (!seen.ok) return seen;
  if (!practice.ok) return practice;
  const today = toStudyDay(clock.now());
  const listQuizIds = (history: QuizHistoryRow): readonly string[] => [
    ...new Set([...listQuizAttemptIds(history, topic, today), ...(includedId === undefined ? [] : [includedId])]),
  ];
  const storedRows =
    kind === 'check'
      ? ok(standing.value.checks.filter(({ module }) => module === topic))
      : await readQuizRows(progress, listQuizIds(quizzes.value.history));
  if (!storedRows.ok) return storedRows;
  const stored = {
    rows: new Map(storedRows.value.map((row) => [row.attempt, row])),
    quizHistory: quizzes.value.history,
    practice: practice.value,
  };
  // If this code can't be downloaded, the screen still says that some answers aren't saved.
  const unsaved = unsavedEntries.length > 0 ? await import('./unsaved-attempts.ts').catch(() => null) : null;
  const {
    rows,
    quizHistory,
    practice: practiceRow,
  } = unsaved?.addUnsavedEvents(stored, unsavedEntries, assessment) ?? stored;
  const results = listResults(quizHistory, topic, today);
  const attempts = (kind === 'check' ? [...rows.keys()].reverse() : listQuizIds(quizHistory))
    .flatMap((id) => rows.get(id) ?? [])
    .flatMap((row) => listFinishes(applyQuizResults(row, results)));
  // The questions in an unfinished attempt count as seen, so that another attempt doesn't give their answers away.
  const reservedIds = [...standing.value.openAttempts.values(), ...quizzes.value.openAttempts.values()].flatMap(
    ({ items }) => items,
  );
  if (practiceRow?.openCase) reservedIds.push(practiceRow.openCase.case);
  const questionHistory = {
    seenIds: markAsSeen(seen.value?.items ?? [], reservedIds),
    missedIds: (practiceRow?.missed ?? []).map(({ item }) => item),
    caseRecords: practiceRow?.cases ?? [],
    knownSections: standing.value.known,
  };
  return ok({
    attempts: kind === 'case' ? listCaseAttempts(practiceRow) : attempts,
    standing: standing.value,
    quizHistory,
    questionHistory,
  });
}
