/** Runs the transitions of a review, and reads and writes the log for them. */
import { computed } from '@preact/signals';
import { ok, type Result } from '#base/result.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { getMajorRevision } from '#content/revision.ts';
import { type Collection, buildCollection } from '#study/planner/collection.ts';
import { type Review, buildStudyMoreReview, buildReview } from '#study/planner/review.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import { readOwnCards } from '#device/services/cards/read-own-cards.ts';
import { takeCachedCollection } from '#device/services/study/collection-cache.ts';
import { previewGrades } from '#device/services/study/grading.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { readStudyRows, readCollection } from '#device/services/study/read-collection.ts';
import type { Services } from '#device/services/services.ts';
import { preloadCardRenderers } from '#view/features/cards/preload-renderers.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { answerQuestion, closeQuestion, findPendingQuiz, skipQuestion } from './question-transitions.ts';
import { countPromisedCardsLeft } from './review-size.ts';
import {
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
  type PendingReviewStep,
} from './review-state.ts';

/**
 * The first card waits only for the texts of so many own cards. The others are read before the first answer is saved,
 * and until then the learner cannot get past the second card.
 */
const FIRST_TEXTS = 2;

/** If the questions can't be loaded, the review simply asks the cards themselves. */
const loadQuestions = (loader: 'loadMissedQuestions' | 'loadNewQuestion', services: Services, review: LoadedReview) =>
  import('./load-questions.ts').then((file) => file[loader](services, review)).catch(() => []);

/** The plan is too large to load before the first card. If it can't be loaded, the review counts as unfinished. */
const isReviewFinished = (collection: Collection): Promise<boolean> =>
  import('#study/planner/day-plan.ts')
    .then(({ findOpenReviewTask }) => !findOpenReviewTask(collection))
    .catch(() => false);

const readOwn = ({ progress }: Services, { entries, collection }: LoadedReview, count?: number) =>
  readOwnCards(
    progress,
    collection.deck,
    entries.slice(0, count).map(({ card }) => card),
  );

export type ReviewModel = ReturnType<typeof createReviewModel>;

export function createReviewModel(services: Services) {
  const { progress, clock, pageAgeMs } = services;
  const { state, set } = createModelState(initialReviewState);
  const card = computed(() => getOpenCard(state.value));

  /** All reads and writes of the log go through this queue, so that nothing overtakes a write that has failed. */
  const writeQueue = createWriteQueue(services, (error) => {
    if (error !== state.value.error) set({ error });
  });

  /**
   * Reads the due days for the grade buttons of the open card. At the end of the session, reads all rows instead,
   * because they decide whether a quiz question follows, and the last screen says when the next review is.
   */
  const readNext = async () => {
    const openCard = card.peek();
    if (openCard) {
      const preview = await previewGrades(
        services,
        openCard.id,
        getMajorRevision(openCard),
        state.value.review?.forgetting,
      );
      if (preview.ok && card.peek()?.id === openCard.id) set({ preview: preview.value });
      return preview;
    }
    const read = await readStudyRows(services);
    const { review } = state.value;
    if (!read.ok || !review) return read;
    const collection = buildCollection(review.collection.deck, read.value, toStudyDay(clock.now()));
    const isQuizNext = findPendingQuiz(state.value) && (await isReviewFinished(collection));
    set({ review: { ...review, collection }, isWriting: false });
    if (isQuizNext) set({ question: findPendingQuiz(state.value) });
    return read;
  };

  const dropGradedElsewhere = async () => {
    const rows = await progress.touchedCards();
    if (!rows.ok) return rows;
    if (!state.value.isWriting) set(dropCardsGradedElsewhere(state.value, rows.value, pageAgeMs()));
    return readNext();
  };

  /** Shows a step at once and writes its events. Resolves with true if they are saved. */
  const take = async (step: PendingReviewStep | null) => {
    if (!step) return false;
    set(step.state);
    // An answer to a quiz question has nothing to save.
    if (!step.state.isWriting) return true;
    return writeQueue.write(step.events, (written) => {
      set(markStepSaved(state.value, step, written));
      void writeQueue.add(readNext);
    });
  };

  /** Reads the texts of all own cards, also after an edit. */
  const refresh = () =>
    writeQueue.add(async () => {
      const own = state.value.review ? await readOwn(services, state.value.review) : ok(state.value.own);
      if (!own.ok) return own;
      void preloadCardRenderers(own.value.values());
      set(applyLoadedOwnCards(state.value, own.value));
      return readNext();
    });

  const prepareNewQuestion = async (review: LoadedReview) => {
    await writeQueue.add(readNext);
    const added = await loadQuestions('loadNewQuestion', services, review);
    // Another review may have begun in the meantime, or this one may have ended.
    if (added.length > 0 && state.value.review === review) set({ questions: [...state.value.questions, ...added] });
  };

  /** The filter of the list of cards, if the learner reviews only what it finds. */
  let query = '';
  const readReview = async (
    choose: (collection: Collection) => Review,
  ): Promise<Result<LoadedReview, StorageError>> => {
    if (query) {
      return (await import('#device/services/cards/read-filtered-review.ts')).readFilteredReview(services, query);
    }
    const counted = takeCachedCollection(services);
    const read = counted ? ok(counted) : await readCollection(services);
    return read.ok ? ok({ ...choose(read.value), collection: read.value }) : read;
  };

  /** With `mostCards`, the review ends after the first cards of the day's queue. */
  const load = (
    mostCards?: number,
    choose = (collection: Collection) => buildReview(collection, { maxCards: mostCards }),
  ) =>
    writeQueue.add(async () => {
      const read = await readReview(choose);
      if (!read.ok) return read;
      const review = read.value;
      // A query that names no filter, such as a tracking parameter, gives the day's usual review.
      if (!review.filter) query = '';
      // Missed questions come first, so the review has to wait for them.
      const questions = review.missed.length > 0 ? await loadQuestions('loadMissedQuestions', services, review) : [];
      const own = await readOwn(services, review, FIRST_TEXTS);
      if (!own.ok) return own;
      void preloadCardRenderers(own.value.values());
      // A formatted card is blank without its parser, but a plain card before it doesn't have to wait.
      const first = own.value.get(review.entries[0]?.card ?? '');
      if (first) await preloadCardRenderers([first]);
      set(startReview(state.value, { review, own: own.value, questions, maxCards: mostCards }, pageAgeMs()));
      const { waiting } = state.value.session;
      if (waiting.length > 0) void prepareNewQuestion(review);
      if (waiting.some(({ card }) => isOwnCardId(card) && !own.value.has(card))) void refresh();
      return read;
    });

  return {
    state,
    card,
    load,
    loadFiltered: (given: string) => {
      query = given;
      return load();
    },
    loadPromised: (cards: number) =>
      load(cards, (collection) =>
        buildReview(collection, { maxCards: countPromisedCardsLeft(cards, collection, services.navigation) }),
      ),
    loadRetries: () => load(undefined, (collection) => buildReview(collection, { maxCards: 0, isExtra: true })),
    /** Asks more of the due cards, even if the day's minutes are used up. */
    goOn: () => load(undefined, buildStudyMoreReview),
    refresh,
    /**
     * Catches up when the learner returns. Cards that were graded elsewhere leave the review. On a new study day, an open
     * card stays and gets new due days, and a finished review makes way for today's.
     */
    catchUp: async () => {
      const { review, question, isWriting, maxCards } = state.value;
      if (!review || isWriting) return;
      if (card.peek() || (question && question.kind !== 'quiz')) await writeQueue.add(dropGradedElsewhere);
      else if (review.collection.today !== toStudyDay(clock.now())) await load(maxCards);
    },
    show: () => set(revealCardAnswer(state.value, pageAgeMs())),
    grade: async (grade: Grade) => void (await take(gradeOpenCard(state.value, grade, pageAgeMs(), clock.now()))),
    answer: async (isRight: boolean) =>
      void (await take(answerQuestion(state.value, isRight, pageAgeMs(), clock.now()))),
    skipQuestion: () => set(skipQuestion(state.value, pageAgeMs())),
    closeQuestion: () => set(closeQuestion(state.value, pageAgeMs())),
    /** Undo can't take back writing or editing a card, so it mustn't take back the step before that either. */
    watchEdits: () =>
      progress.subscribe((kinds) => {
        if (kinds.has('wording') || kinds.has('ownCard')) set({ undos: [] });
      }),
    undo: async () => void (await take(undoLastStep(state.value, pageAgeMs()))),
    /** Puts the open card away until the learner brings it back. */
    suspend: () => take(suspendOrBuryCard(state.value, pageAgeMs())),
    /** Puts the open card off until tomorrow. */
    bury: () => take(suspendOrBuryCard(state.value, pageAgeMs(), toStudyDay(clock.now()) + 1)),
    moduleOf: (id: string) => (state.value.review?.collection.cards.get(id) ?? state.value.own.get(id))?.module,
    rowOf: (id: string) => getReviewCardRow(state.value, id),
    /** Repeats the read or write that failed, then does everything that waits for it. */
    retry: writeQueue.flush,
  };
}
