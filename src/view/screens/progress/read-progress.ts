import { ok, type Result } from '#base/result.ts';
import { computeCalibration, type Calibration } from '#study/assessment/calibration.ts';
import { type Collection, type StudyRows, buildCollection } from '#study/planner/collection.ts';
import { isDayOff } from '#study/planner/days-off.ts';
import type { Quizzes } from '#study/progress/course/quiz-status.ts';
import { type ConceptMastery, computeMastery } from '#study/progress/mastery/mastery.ts';
import { type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readStudyRows } from '#device/services/study/read-collection.ts';
import { readQuizzes } from '#device/services/study/read-quizzes.ts';

/** The learner's progress. It's all set in one update, so that the layout doesn't shift while the page loads. */
export interface ProgressScreenState extends StudyRows {
  readonly today: StudyDay;
  readonly isDayOff: boolean;
  /** `collection` is `null` and `masteries` is empty if the course's cards aren't on this device. */
  readonly collection: Collection | null;
  readonly masteries: readonly ConceptMastery[];
  readonly quizzes: Quizzes;
  /** How often the learner was right at each confidence level. */
  readonly calibration: readonly Calibration[];
}

const emptyCalibrationCounts = { guess: { right: 0, of: 0 }, think: { right: 0, of: 0 }, sure: { right: 0, of: 0 } };

export async function readProgress(services: Services): Promise<Result<ProgressScreenState, StorageError>> {
  const { progress, content, clock } = services;
  const [deck, rowsResult, calibrationResult, quizzesResult] = await Promise.all([
    content.deck().catch(nullIfUnavailable),
    readStudyRows(services),
    progress.row('calibration', 'all'),
    readQuizzes(services),
  ]);
  if (!rowsResult.ok) return rowsResult;
  if (!calibrationResult.ok) return calibrationResult;
  if (!quizzesResult.ok) return quizzesResult;
  const rows = rowsResult.value;
  const today = toStudyDay(clock.now());
  const collection = deck && buildCollection(deck, rows, today);
  return ok({
    ...rows,
    masteries: collection ? computeMastery(collection) : [],
    quizzes: quizzesResult.value,
    isDayOff: isDayOff(rows.settings, today),
    today,
    collection,
    calibration: computeCalibration(calibrationResult.value?.counts ?? emptyCalibrationCounts),
  });
}

/** Whether the learner has their own cards, and hasn't started the course. */
export function isStudyingOwnCardsOnly({ collection, sections, checks, masteries }: ProgressScreenState): boolean {
  const hasStartedCourse =
    sections.length + checks.length > 0 || masteries.some(({ status }) => status !== 'notStarted');
  return !hasStartedCourse && collection !== null && collection.ownCardIds.length > 0;
}
