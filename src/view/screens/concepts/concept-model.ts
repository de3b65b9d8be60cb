import { signal } from '@preact/signals';
import { selectMainStepItems } from '#study/assessment/main-items.ts';
import { dedupeTwins } from '#study/assessment/twins.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { Collection } from '#study/planner/collection.ts';
import { isTaught } from '#study/progress/course/played-steps.ts';
import { computeConceptLevels, type ConceptLevel } from '#study/progress/memory/concept-level.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { getConceptCards } from '#study/planner/concept-cards.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { toCardWithStatus, type CardWithStatus } from './concept-card-status.ts';
import { getConceptAction, type StudyAction } from '#view/features/cards/study-actions.ts';
import { emptyCardFilter } from '#device/services/cards/card-filter.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';

export interface ConceptState {
  readonly isKept: boolean;
  readonly collection: Collection;
  /** Only a key concept has these two. */
  readonly level: ConceptLevel | undefined;
  readonly action: StudyAction | undefined;
  /** In the order in which the course teaches them. */
  readonly cards: readonly CardWithStatus[];
  /**
   * The number of new cards whose section has not been read, or whose extra step has not been played. They join the
   * reviews early if the learner keeps the concept.
   */
  readonly untaughtCardCount: number;
}

export type ConceptModel = ReturnType<typeof createConceptModel>;

/** The cards of a concept and their status. They are updated whenever the log changes. */
export function createConceptModel(services: Services, concept: Concept) {
  const { progress, content } = services;
  const state = signal<ConceptState | null>(null);
  const error = signal<StorageError | null>(null);
  /** How many questions about the concept there are in the check of its module. */
  const items = signal(0);
  const writeQueue = createWriteQueue(services, (found) => {
    error.value = found;
  });

  const load = createLatestLoader(async (isLatest) => {
    // The learner's own cards are not listed here, so their texts are not read.
    const list = await readCardList(services, []);
    if (!list.ok) {
      error.value = list.error;
      return;
    }
    const { collection } = list.value;
    const { deck, rows, today, studyRows } = collection;
    const own = getConceptCards(deck, concept.id);
    const histories = await progress.cardHistories(own.map(({ id }) => id).filter((id) => rows.has(id)));
    if (!isLatest()) return;
    if (!histories.ok) error.value = histories.error;
    const read = new Set(studyRows.sections.filter(({ isRead }) => isRead).map(({ section }) => section));
    const cardsFromPuzzles = new Set(studyRows.puzzles.flatMap((puzzle) => puzzle.cards));
    state.value = {
      isKept: studyRows.concepts.some((row) => row.concept === concept.id && row.isKept),
      collection,
      level: computeConceptLevels(collection).get(concept.id),
      action: getConceptAction(concept, list.value, { ...emptyCardFilter, from: `concept:${concept.id}` }),
      cards: own.map((card) =>
        toCardWithStatus(card, rows.get(card.id), today, histories.ok ? histories.value.get(card.id) : []),
      ),
      untaughtCardCount: own
        .filter((card) => toCardWithStatus(card, rows.get(card.id), today).status.kind === 'new')
        .filter((card) => !isTaught(card, read, studyRows.played) && !cardsFromPuzzles.has(card.id)).length,
    };
  });

  const loadItems = async () => {
    const bank = await content.check(concept.module);
    items.value = dedupeTwins(bank ? selectMainStepItems(bank) : []).filter(
      (item) => item.concept === concept.id,
    ).length;
  };

  return {
    state,
    error,
    items,
    watch: () => {
      void loadItems();
      return loadAndWatch(progress, load);
    },
    /** Resolves to whether the change has been written. */
    keep: () => writeQueue.write([{ kind: 'conceptKept', concept: concept.id }]),
    drop: () => writeQueue.write([{ kind: 'conceptDropped', concept: concept.id }]),
    retry: async () => {
      await writeQueue.flush();
      await load();
    },
  };
}
