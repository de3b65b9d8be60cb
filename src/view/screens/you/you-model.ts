import { signal } from '@preact/signals';
import { calibration, type Calibration } from '#assessment/calibration.ts';
import { isOwnCardId } from '#content/own-card-id.ts';
import type { ConceptMemory } from '#scheduling/concept-memory.ts';
import type { GrownCard } from '#scheduling/memory-growth.ts';
import { studyDayOf, type StudyDay } from '#scheduling/study-day.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import type { Services } from '#services/services.ts';
import { begunConcepts } from '#services/study/begun-concepts.ts';
import { comingDays, type ComingDay } from '#services/study/coming-days.ts';
import { memoriesIn } from '#services/study/concept-memories.ts';
import type { StorageError } from '#services/study/progress-service.ts';
import { readStudyRows, type StudyRows } from '#services/study/study-rows.ts';
import { queueOfDay, type TodaysQueue } from '#services/study/todays-queue.ts';
import { keepLoading, latestLoad } from '#features/page/screen-model.ts';
import { loadLooks, type NamedLook } from './load-looks.ts';

/** Where the learner stands. It arrives in one piece, so that nothing moves while the page loads. */
export interface YouState extends StudyRows {
  readonly today: StudyDay;
  /** `null` if the course's cards are not on this device. */
  readonly queue: TodaysQueue | null;
  /** By the id of the key concept. */
  readonly memories: ReadonlyMap<string, ConceptMemory>;
  /** The key concepts of which a card is begun or a section is done. */
  readonly begun: ReadonlySet<string>;
  /** The cards that the learner has graded, those of the course and their own. */
  readonly graded: readonly GrownCard[];
  readonly calibration: readonly Calibration[];
  readonly forecast: readonly ComingDay[];
  readonly looks: readonly NamedLook[];
}

const noAnswers = { guess: { right: 0, of: 0 }, think: { right: 0, of: 0 }, sure: { right: 0, of: 0 } };

/** The progress of the learner, which is updated whenever the log changes. */
export function createYouModel({ progress, content, clock }: Services, forecastDays = 0) {
  const state = signal<YouState | null>(null);
  const error = signal<StorageError | null>(null);

  const load = latestLoad(async (isLatest) => {
    const [deck, rows, answers] = await Promise.all([
      content.deck().catch(nullIfUnavailable),
      readStudyRows({ progress, content, clock }),
      progress.row('calibration', 'all'),
    ]);
    const today = studyDayOf(clock.now());
    const queue = deck && rows.ok ? queueOfDay(deck, rows.value, today) : null;
    const forecast = queue ? await comingDays(progress, queue, forecastDays) : [];
    const looks = queue ? await loadLooks(content, queue) : [];
    if (!isLatest()) return;
    if (!rows.ok) error.value = rows.error;
    else if (!answers.ok) error.value = answers.error;
    else {
      error.value = null;
      state.value = {
        ...rows.value,
        ...memoryOf(queue),
        today,
        queue,
        calibration: calibration(answers.value?.counts ?? noAnswers),
        forecast,
        looks,
      };
    }
  });

  return { state, error, load, watch: () => keepLoading(progress, load) };
}

function memoryOf(queue: TodaysQueue | null): Pick<YouState, 'memories' | 'begun' | 'graded'> {
  if (queue === null) return { memories: new Map(), begun: new Set(), graded: [] };
  const rows = [...queue.rows.values()];
  const { concepts, cards } = memoriesIn(queue);
  return {
    memories: concepts,
    begun: begunConcepts(queue),
    graded: [...cards, ...rows.filter(({ card, memory }) => memory && isOwnCardId(card))],
  };
}
