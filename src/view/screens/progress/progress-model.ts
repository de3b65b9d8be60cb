import { signal } from '@preact/signals';
import { computeCalibration, type Calibration } from '#study/assessment/calibration.ts';
import type { Collection, StudyRows } from '#study/planner/collection.ts';
import { type DayOverview, buildDayOverview } from '#study/planner/day-overview.ts';
import { type DifficultCard, listDifficultCards } from '#study/progress/memory/cards-to-revisit.ts';
import type { Quizzes } from '#study/progress/course/quiz-status.ts';
import { type ConceptMastery, computeMastery } from '#study/progress/mastery/mastery.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readStudyRows } from '#device/services/study/read-collection.ts';
import { readQuizzes } from '#device/services/study/read-quizzes.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';
import { loadRevisitLinks, type RevisitLink } from './revisit-links.ts';

/** The learner's progress. It's all set in one update, so that the layout doesn't shift while the page loads. */
export interface ProgressScreenState extends StudyRows {
  readonly today: StudyDay;
  readonly day: DayOverview;
  /** `collection` is `null` and `masteries` is empty if the course's cards aren't on this device. */
  readonly collection: Collection | null;
  readonly masteries: readonly ConceptMastery[];
  readonly quizzes: Quizzes;
  /** How often the learner was right at each confidence level. */
  readonly calibration: readonly Calibration[];
  /** The cards that the learner keeps missing, or got wrong despite being sure. */
  readonly difficultCards: readonly DifficultCard[];
  /** Links for the few of those cards that the page lists. */
  readonly revisitLinks: readonly RevisitLink[];
}

const emptyCalibrationCounts = { guess: { right: 0, of: 0 }, think: { right: 0, of: 0 }, sure: { right: 0, of: 0 } };

/** Loads the learner's progress, and updates it whenever the log changes. */
export function createProgressModel({ progress, content, clock }: Services) {
  const state = signal<ProgressScreenState | null>(null);
  const error = signal<StorageError | null>(null);

  const load = createLatestLoader(async (isLatest) => {
    const [deck, rowsResult, calibrationResult, quizzesResult] = await Promise.all([
      content.deck().catch(nullIfUnavailable),
      readStudyRows({ progress, content, clock }),
      progress.row('calibration', 'all'),
      readQuizzes({ progress, clock }),
    ]);
    if (!rowsResult.ok) {
      if (isLatest()) error.value = rowsResult.error;
      return;
    }
    const day = buildDayOverview({
      modules: rowsResult.value.modules,
      rows: rowsResult.value,
      deck,
      puzzleIndex: null,
      now: clock.now(),
    });
    const { today, collection } = day;
    const difficultCards = collection ? listDifficultCards(collection.deck.cards, collection.rows) : [];
    const revisitLinks = await loadRevisitLinks(content, difficultCards, rowsResult.value);
    if (!isLatest()) return;
    if (!calibrationResult.ok) error.value = calibrationResult.error;
    else if (!quizzesResult.ok) error.value = quizzesResult.error;
    else {
      error.value = null;
      state.value = {
        ...rowsResult.value,
        masteries: collection ? computeMastery(collection) : [],
        quizzes: quizzesResult.value,
        day,
        today,
        collection,
        calibration: computeCalibration(calibrationResult.value?.counts ?? emptyCalibrationCounts),
        difficultCards,
        revisitLinks,
      };
    }
  });

  return { state, error, load, watch: () => loadAndWatch(progress, load) };
}
