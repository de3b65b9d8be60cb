/** The review screen's model. It applies the state transitions, and does all the reading and writing of the log. */
import { computed } from '@preact/signals';
import { ok, type Result } from '#base/result.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { getMajorRevision } from '#content/revision.ts';
import { type Collection, buildCollection } from '#study/planner/collection.ts';
import { type Review, buildRetryReview, buildStudyMoreReview, buildReview } from '#study/planner/review.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import { readOwnCards } from '#device/services/cards/read-own-cards.ts';
import { takeCachedCollection } from '#device/services/study/collection-cache.ts';
import { previewGrades } from '#device/services/study/grading.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readStudyRows, readCollection } from '#device/services/study/read-collection.ts';
import type { Services } from '#device/services/services.ts';
import { preloadCardRenderers } from '#view/features/cards/preload-renderers.ts';
import { createTransitionSaver, type ScreenTransition } from '#device/services/journal/transition-saver.ts';
import { createAnswerClock } from '#view/features/page/answer-clock.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { loadMissedQuestions, loadNewQuestion } from './load-questions.ts';
import { answerQuestion, closeQuestion, skipQuestion } from './question-transitions.ts';
import {
  buildUndo,
  startReview,
  gradeOpenCard,
  getOpenCard,
  applyLoadedOwnCards,
  getReviewCardRow,
  suspendOrBuryCard,
  revealCardAnswer,
  markStepSaved,
  undoLastStep,
  initialReviewState,
  dropCardsGradedElsewhere,
  isBusy,
  type ReviewState,
} from './review-state.ts';
import { openReviewVisit, type ReviewVisit } from './review-visit.ts';

/**
 * To start quickly, a review only waits for the text of the learner's own cards among this many at the front of the
 * queue. The rest are read before the first answer is saved, and until then the learner can't get past the second card.
 */
const INITIAL_TEXT_COUNT = 2;

/** Reads the learner's own cards among the review's first `count` entries, or among all of them. */
const readOwnCardsInReview = ({ progress }: Services, { entries, collection }: LoadedReview, count?: number) =>
  readOwnCards(
    progress,
    collection.deck,
    entries.slice(0, count).map(({ card }) => card),
  );

export type ReviewModel = ReturnType<typeof createReviewModel>;

export function createReviewModel(services: Services) {
  const { progress, clock } = services;
  const answerClock = createAnswerClock(services.pageAgeMs);
  const { state, set } = createModelState(initialReviewState);
  const openCard = computed(() => getOpenCard(state.value));

  let visit: ReviewVisit | undefined;
  computed(() => state.value.session).subscribe((session) => visit?.save(session));

  /** All reads and writes of the log go through the saver's queue, so that nothing overtakes a failed write. */
  const saver = createTransitionSaver(services, { state, set });

  /**
   * Reads the due days for the open card's grade buttons. After the last card, it reads all the rows instead, because
   * the summary shows when the next review is.
   */
  const readNextStepData = async () => {
    const requestedCard = openCard.peek();
    if (requestedCard) {
      const preview = await previewGrades(
        services,
        requestedCard.id,
        getMajorRevision(requestedCard),
        state.value.review?.forgetting,
      );
      if (preview.ok && openCard.peek()?.id === requestedCard.id) set({ preview: preview.value });
      return preview;
    }
    const result = await readStudyRows(services);
    const { review } = state.value;
    if (!result.ok || !review) return result;
    const collection = buildCollection(review.collection.deck, result.value, toStudyDay(clock.now()));
    set({ review: { ...review, collection }, isSummaryLoading: false });
    return result;
  };

  const dropGradedElsewhere = async () => {
    const rows = await progress.touchedCards();
    if (!rows.ok) return rows;
    if (!isBusy(state.value)) set(dropCardsGradedElsewhere(state.value, rows.value, answerClock.nowMs()));
    return readNextStepData();
  };

  /** Saves a step, then reads what the next one needs. Resolves to false if there's no step or the write failed. */
  const saveAndReadNext = async (step: ScreenTransition<ReviewState> | null): Promise<boolean> => {
    if (!step) return false;
    const [isSaved] = await Promise.all([
      saver.saveTransition(step, (writtenEvents) => markStepSaved(state.value, step[0], writtenEvents)),
      saver.add(readNextStepData),
    ]);
    return isSaved;
  };

  /** Reads the text of every own card in the review, then the next step's data. Call it after a card is edited. */
  const reloadOwnCards = () =>
    saver.add(async () => {
      const ownCardsResult = state.value.review
        ? await readOwnCardsInReview(services, state.value.review)
        : ok(state.value.ownCards);
      if (!ownCardsResult.ok) return ownCardsResult;
      void preloadCardRenderers(ownCardsResult.value.values());
      set(applyLoadedOwnCards(state.value, ownCardsResult.value));
      return readNextStepData();
    });

  const prepareNewQuestion = async (review: LoadedReview) => {
    await saver.add(readNextStepData);
    const newQuestions = await loadNewQuestion(services, review).catch(() => []);
    // In the meantime, this review may have ended or another may have started.
    if (newQuestions.length > 0 && state.value.review === review) {
      set({ questions: [...state.value.questions, ...newQuestions] });
    }
  };

  /** The card list's query string if the learner is only reviewing the cards that match it, or '' otherwise. */
  let filterQuery = '';
  /** Reads the filtered review if there's a filter. Otherwise, `selectCards` builds the review from the collection. */
  const readReview = async (
    selectCards: (collection: Collection) => Review,
  ): Promise<Result<LoadedReview, StorageError>> => {
    if (filterQuery) {
      return (await import('#device/services/cards/read-filtered-review.ts')).readFilteredReview(services, filterQuery);
    }
    const cachedCollection = takeCachedCollection(services);
    const result = cachedCollection ? ok(cachedCollection) : await readCollection(services);
    return result.ok ? ok({ ...selectCards(result.value), collection: result.value }) : result;
  };

  /**
   * Loads and starts a review. `maxCards` limits it to that many cards from the front of the day's queue.
   * `kind` tells reviews apart, so that an interrupted one is only continued by another of its kind. With no
   * cards, it's the end of the day's review.
   */
  const load = (maxCards?: number, selectCards = buildReview, kind = maxCards ? String(maxCards) : 'all') =>
    saver.add(async () => {
      const reviewResult = await readReview(selectCards);
      if (!reviewResult.ok) return reviewResult;
      const isFollowUp = state.value.review !== null;
      const nextVisit = openReviewVisit(services.navigation, reviewResult.value, { kind, maxCards, isFollowUp });
      const { review, isDaysReview, rememberedConcepts } = nextVisit;
      // If the query contains no filter (it may be just a tracking parameter), this is the normal daily review.
      if (!review.filter) filterQuery = '';
      // Missed questions come early, so the review has to wait for them. If they can't be loaded, it asks their cards.
      const questions = review.missed.length > 0 ? await loadMissedQuestions(services, review).catch(() => []) : [];
      const ownCardsResult = await readOwnCardsInReview(services, review, INITIAL_TEXT_COUNT);
      if (!ownCardsResult.ok) return ownCardsResult;
      void preloadCardRenderers(ownCardsResult.value.values());
      // A formatted card is blank until its parser has loaded, but the review only has to wait if it's the first card.
      const firstCard = ownCardsResult.value.get(review.entries[0]?.card ?? '');
      if (firstCard) await preloadCardRenderers([firstCard]);
      visit = nextVisit;
      const loaded = { review, ownCards: ownCardsResult.value, questions, maxCards, isDaysReview, rememberedConcepts };
      set(startReview(state.value, loaded, answerClock.nowMs(), nextVisit));
      const { waiting } = state.value.session;
      if (waiting.length > 0) void prepareNewQuestion(review);
      if (waiting.some(({ card: cardId }) => isOwnCardId(cardId) && !ownCardsResult.value.has(cardId))) {
        void reloadOwnCards();
      }
      return reviewResult;
    });

  let isPromptOpen = false;

  /**
   * Updates the review when the learner returns or the log changes, removing any cards that were graded elsewhere. On a
   * new study day, an open card or prompt stays but gets new due days, and a finished review is replaced by today's.
   */
  const catchUp = async (): Promise<void> => {
    const { review, question, maxCards } = state.value;
    if (!review || isBusy(state.value) || isPromptOpen) return;
    if (openCard.peek() || question) await saver.add(dropGradedElsewhere);
    else if (review.collection.today !== toStudyDay(clock.now())) await load(maxCards);
  };

  return {
    state,
    openCard,
    runClock: answerClock.run,
    load,
    loadFiltered: (query: string) => {
      filterQuery = query;
      return load();
    },
    /** Continues the day's review with only the cards that still need a retry. */
    loadRetries: () => load(undefined, buildRetryReview),
    /** Reviews more of the due cards, even if the day's time limit has been reached. */
    loadMore: () => load(undefined, buildStudyMoreReview, filterQuery ? 'all' : 'more'),
    reloadOwnCards,
    reloadSummary: () => saver.add(readNextStepData),
    catchUp,
    /** Keeps an own-words prompt on screen, until the returned function is called. */
    holdPrompt: () => {
      isPromptOpen = true;
      return () => void (isPromptOpen = false);
    },
    revealAnswer: () => set(revealCardAnswer(state.value, answerClock.nowMs())),
    grade: async (grade: Grade) => {
      await saveAndReadNext(gradeOpenCard(state.value, grade, answerClock.nowMs(), clock.now()));
    },
    answer: async (isRight: boolean) => {
      await saveAndReadNext(answerQuestion(state.value, isRight, answerClock.nowMs(), clock.now()));
    },
    skipQuestion: () => set(skipQuestion(state.value, answerClock.nowMs())),
    closeQuestion: () => set(closeQuestion(state.value, answerClock.nowMs())),
    /**
     * Clears the undo history whenever a card is created or edited. That can't be undone, and Undo mustn't skip over
     * it. The card's time starts again, because editing isn't answering. It also follows the grades in another
     * tab, which may be visible at the same time. Returns a function that stops watching.
     */
    watchLog: () =>
      progress.subscribe((kinds) => {
        if (kinds.has('wording') || kinds.has('ownCard')) set({ undos: [], cardShownAtMs: answerClock.nowMs() });
        if (kinds.has('card')) void catchUp();
      }),
    undo: async () => {
      await saveAndReadNext(undoLastStep(state.value, answerClock.nowMs()));
    },
    /** Saves a step that follows the last card. A grade needs no `undoEvents`. */
    saveStep: (event: EventBody, undoEvents?: readonly EventBody[]) =>
      saveAndReadNext([{ ...state.value, undos: [...state.value.undos, buildUndo(state.value, undoEvents)] }, event]),
    /** Takes the open card out of reviews until the learner unsuspends it. */
    suspend: () => saveAndReadNext(suspendOrBuryCard(state.value, answerClock.nowMs())),
    /** Postpones the open card until tomorrow. */
    bury: () => saveAndReadNext(suspendOrBuryCard(state.value, answerClock.nowMs(), toStudyDay(clock.now()) + 1)),
    getModuleId: (id: string) => (state.value.review?.collection.cards.get(id) ?? state.value.ownCards.get(id))?.module,
    getCardRow: (id: string) => getReviewCardRow(state.value, id),
    /** Retries the read or write that failed, then runs everything queued behind it. */
    retry: saver.flush,
  };
}
