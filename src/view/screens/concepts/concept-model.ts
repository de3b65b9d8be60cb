import { signal } from '@preact/signals';
import { ok, type Result } from '#base/result.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { Collection } from '#study/planner/collection.ts';
import { isTaught } from '#study/progress/course/played-steps.ts';
import { computeMastery, type ConceptMastery } from '#study/progress/mastery/mastery.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { getConceptCards } from '#study/planner/concept-cards.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { toCardWithStatus, type CardWithStatus } from './concept-card-status.ts';
import { getConceptAction, type StudyAction } from '#view/features/cards/study-actions.ts';
import { emptyCardFilter } from '#study/cards/card-filter.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';

export interface ConceptState {
  /** Whether the learner has added the concept's cards to their reviews. */
  readonly isKept: boolean;
  readonly collection: Collection;
  /** Only a key concept has one. */
  readonly mastery: ConceptMastery | undefined;
  /** The best way to study a key concept's cards now. */
  readonly cardsAction: StudyAction | undefined;
  /** In teaching order. */
  readonly cards: readonly CardWithStatus[];
  /**
   * How many of the new cards haven't been taught yet by a section, an extra step or a puzzle. They join the reviews
   * early if the learner adds the concept.
   */
  readonly untaughtCardCount: number;
}

export type ConceptModel = ReturnType<typeof createConceptModel>;

/**
 * The model for a concept's page. `watch` loads the cards and their status, and reloads them whenever the log changes.
 * `state` is `null` until the first load.
 */
export function createConceptModel(services: Services, concept: Concept) {
  const { progress } = services;
  const state = signal<ConceptState | null>(null);
  const error = signal<StorageError | null>(null);
  const writeQueue = createWriteQueue(services, (writeError) => {
    error.value = writeError;
  });

  const read = async (): Promise<Result<ConceptState, StorageError>> => {
    // The learner's own cards aren't listed here, so pass an empty list to skip loading them.
    const cardList = await readCardList(services, []);
    if (!cardList.ok) return cardList;
    const { collection } = cardList.value;
    const { deck, rows, today, studyRows } = collection;
    const conceptCards = getConceptCards(deck, concept.id);
    const histories = await progress.cardHistories(conceptCards.map(({ id }) => id).filter((id) => rows.has(id)));
    if (!histories.ok) return histories;
    const readSections = new Set(studyRows.sections.filter(({ isRead }) => isRead).map(({ section }) => section));
    const cardsFromPuzzles = new Set(studyRows.puzzles.flatMap((puzzle) => puzzle.cards));
    return ok({
      isKept: studyRows.concepts.some((row) => row.concept === concept.id && row.isKept),
      collection,
      mastery: computeMastery(collection).find((mastery) => mastery.concept.id === concept.id),
      cardsAction: getConceptAction(concept, cardList.value, { ...emptyCardFilter, from: `concept:${concept.id}` }),
      cards: conceptCards.map((card) => toCardWithStatus(card, rows.get(card.id), today, histories.value.get(card.id))),
      untaughtCardCount: conceptCards
        .filter((card) => toCardWithStatus(card, rows.get(card.id), today).status.kind === 'new')
        .filter((card) => !isTaught(card, readSections, studyRows.played) && !cardsFromPuzzles.has(card.id)).length,
    });
  };
  const reader = createProgressReader(progress, {
    read,
    show: (result) => {
      if (result.ok) state.value = result.value;
      else error.value = result.error;
    },
  });

  return {
    state,
    error,
    watch: reader.watch,
    /**
     * `addToReviews` starts adding the concept's cards to the reviews, and `stopAddingCards` stops. Both resolve to
     * whether the write succeeded.
     */
    addToReviews: () => writeQueue.write([{ kind: 'conceptKept', concept: concept.id }]),
    stopAddingCards: () => writeQueue.write([{ kind: 'conceptDropped', concept: concept.id }]),
    /** Retries any failed write, and then reloads. */
    retry: async () => {
      await writeQueue.flush();
      await reader.reload();
    },
  };
}
