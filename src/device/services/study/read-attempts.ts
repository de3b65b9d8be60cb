/** Reads attempts at checks, quizzes, the exam and cases, and what a draw needs to know about them. */
import { ok, type Result } from '#base/result.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import { markAsSeen } from '#study/assessment/seen-rank.ts';
import type { QuestionHistory } from '#study/assessment/start-attempt.ts';
import { listCaseAttempts } from '#study/progress/course/case-attempts.ts';
import { applyQuizResults, listFinishes, listQuizAttemptIds } from '#study/progress/course/list-attempts.ts';
import { CASE_TOPIC, listResults } from '#study/progress/course/quiz-history.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { QuizHistoryRow } from '#study/progress/projections/rows.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { SimulatedLog } from '#device/services/journal/simulate-writes.ts';
import type { Services } from '../services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readAttemptRows, readQuizzes } from './read-quizzes.ts';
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
  /** Pass this if a write has failed. The assessment's entries are then treated as if they were in the log. */
  readonly journal?: Services['journal'] | undefined;
}

export async function readAttempts(
  services: Pick<Services, 'progress' | 'content' | 'clock'>,
  { kind, topic }: Pick<Assessment, 'kind' | 'topic'>,
  { includedId, journal }: ReadOptions = {},
): Promise<Result<StoredAttempts, StorageError>> {
  // The journal is read first, because an entry leaves it only after it has reached the log.
  const unsaved = journal ? await simulateTopic({ ...services, journal }, topic) : null;
  const progress = unsaved?.progress ?? services.progress;
  const [standing, quizzes, seen, practice] = await Promise.all([
    readStanding(services),
    readQuizzes({ ...services, progress }),
    progress.row('seenQuestions', 'all'),
    progress.row('practice', 'all'),
  ]);
  if (!standing.ok) return standing;
  if (!quizzes.ok) return quizzes;
  if (!seen.ok) return seen;
  if (!practice.ok) return practice;
  const today = toStudyDay(services.clock.now());
  const quizHistory = quizzes.value.history;
  const quizIds = [...listQuizAttemptIds(quizHistory, topic, today), ...(includedId === undefined ? [] : [includedId])];
  const rows =
    kind === 'check'
      ? await readAttemptRows(progress, 'check', listCheckIds(standing.value, topic, unsaved))
      : await readAttemptRows(progress, 'quiz', [...new Set(quizIds)]);
  if (!rows.ok) return rows;
  const results = listResults(quizHistory, topic, today);
  const attempts = rows.value.flatMap((row) => listFinishes(applyQuizResults(row, results)));
  // The questions in an unfinished attempt count as seen, so that another attempt doesn't give their answers away.
  const reservedIds = [...standing.value.openAttempts.values(), ...quizzes.value.openAttempts.values()].flatMap(
    ({ items }) => items,
  );
  if (practice.value?.openCase) reservedIds.push(practice.value.openCase.case);
  const questionHistory = {
    seenIds: markAsSeen(seen.value?.items ?? [], reservedIds),
    missedIds: (practice.value?.missed ?? []).map(({ item }) => item),
    caseRecords: practice.value?.cases ?? [],
    knownSections: standing.value.known,
  };
  return ok({
    attempts: kind === 'case' ? listCaseAttempts(practice.value) : attempts,
    standing: standing.value,
    quizHistory,
    questionHistory,
  });
}

/** Returns `null` if the code can't be downloaded. The screen still says that some answers aren't saved. */
async function simulateTopic(
  services: Pick<Services, 'journal' | 'progress' | 'content'>,
  topic: string,
): Promise<SimulatedLog | null> {
  const simulation = await import('#device/services/journal/simulate-writes.ts').catch(() => null);
  const entries = services.journal.entries().filter(({ events }) => events.some((event) => findTopic(event) === topic));
  const simulated = await simulation?.simulateWrites(services, entries);
  return simulated?.ok ? simulated.value : null;
}

function findTopic(event: PendingEvent): string | undefined {
  if (!('attempt' in event)) return undefined;
  if (event.kind === 'caseStarted') return CASE_TOPIC;
  return 'topic' in event ? event.topic : event.module;
}

/** Lists the IDs of a module's attempts, newest first. */
function listCheckIds({ checks }: Standing, moduleId: string, unsaved: SimulatedLog | null): readonly string[] {
  const storedIds = checks.filter(({ module }) => module === moduleId).map(({ attempt }) => attempt);
  const unsavedIds = unsaved?.events.flatMap((event) => ('attempt' in event ? event.attempt : [])) ?? [];
  return [...new Set([...storedIds, ...unsavedIds])].reverse();
}
