import { signal } from '@preact/signals';
import { computeCalibration, type Calibration } from '#study/assessment/calibration.ts';
import type { Collection, StudyRows } from '#study/planner/collection.ts';
import { type DayOverview, buildDayOverview } from '#study/planner/day-overview.ts';
import { type DifficultCard, listDifficultCards } from '#study/progress/memory/cards-to-revisit.ts';
import { computeConceptLevels, type ConceptLevels } from '#study/progress/memory/concept-level.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { readStudyRows } from '#device/services/study/read-collection.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';
import { loadRevisitLinks, type RevisitLink } from './revisit-links.ts';

/** Where the learner stands. It arrives in one piece, so that nothing moves while the page loads. */
export interface ProgressScreenState extends StudyRows {
  readonly today: StudyDay;
  readonly day: DayOverview;
  /** Both are `null` if the course's cards are not on this device. */
  readonly collection: Collection | null;
  readonly levels: ConceptLevels | null;
  readonly calibration: readonly Calibration[];
  /** All the cards that are worth another look, and the few of them that are listed. */
  readonly troubleCards: readonly DifficultCard[];
  readonly revisitLinks: readonly RevisitLink[];
}

const noAnswers = { guess: { right: 0, of: 0 }, think: { right: 0, of: 0 }, sure: { right: 0, of: 0 } };

/** The progress of the learner, which is updated whenever the log changes. */
export function createProgressModel({ progress, content, clock }: Services) {
  const state = signal<ProgressScreenState | null>(null);
  const error = signal<StorageError | null>(null);

  const load = createLatestLoader(async (isLatest) => {
    const [deck, rows, answers] = await Promise.all([
      content.deck().catch(nullIfUnavailable),
      readStudyRows({ progress, content, clock }),
      progress.row('calibration', 'all'),
    ]);
    if (!rows.ok) {
      if (isLatest()) error.value = rows.error;
      return;
    }
    const day = buildDayOverview({
      modules: rows.value.modules,
      rows: rows.value,
      deck,
      index: null,
      now: clock.now(),
    });
    const { today, collection } = day;
    const trouble = collection ? listDifficultCards(collection.deck.cards, collection.rows) : [];
    const looks = await loadRevisitLinks(content, trouble, rows.value);
    if (!isLatest()) return;
    if (!answers.ok) error.value = answers.error;
    else {
      error.value = null;
      state.value = {
        ...rows.value,
        levels: collection && computeConceptLevels(collection),
        day,
        today,
        collection,
        calibration: computeCalibration(answers.value?.counts ?? noAnswers),
        troubleCards: trouble,
        revisitLinks: looks,
      };
    }
  });

  return { state, error, load, watch: () => loadAndWatch(progress, load) };
}
