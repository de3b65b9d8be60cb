/** Runs the transitions of a review, and reads and writes the log for them. */
import { computed } from '@preact/signals';
import { ok, type Result } from '#base/result.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import { type Collection, collectionOf } from '#study/planner/collection.ts';
import { type Review, reviewForMore, reviewOf } from '#study/planner/review.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { studyDayOf } from '#study/scheduling/study-day.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import { readOwnCards } from '#device/services/cards/read-own-cards.ts';
import { takeCountedCollection } from '#device/services/study/collection-cache.ts';
import { previewGrades } from '#device/services/study/grading.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { readStudyRows, readCollection } from '#device/services/study/read-collection.ts';
import type { Services } from '#device/services/services.ts';
import { prepareCards } from '#view/features/cards/preload-renderers.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { stateOf } from '#view/features/page/screen-model.ts';
import { answerQuestion, closeQuestion, findPendingQuiz, skipQuestion } from './question-transitions.ts';
import { cardsLeftOf } from './review-size.ts';
import {
  beginReview,
  gradeCard,
  openCardOf,
  ownCardsRead,
  rowInReview,
  setCardAside,
  showAnswer,
  stepSaved,
  undoLastStep,
  unloadedReview,
  withoutGradedElsewhere,
  type PendingStep,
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
  import('#study/planner/day-plan.ts').then(({ openReview }) => !openReview(collection)).catch(() => false);

const readOwn = ({ progress }: Services, { entries, collection }: LoadedReview, count?: number) =>
  readOwnCards(
    progress,
    collection.deck,
    entries.slice(0, count).map(({ card }) => card),
  );

export type ReviewModel = ReturnType<typeof createReviewModel>;

export function createReviewModel(services: Services) {
  const { progress, clock, pageAgeMs } = services;
  const { state, set } = stateOf(unloadedReview);
  const card = computed(() => openCardOf(state.value));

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
      const preview = await previewGrades(services, openCard.id, majorOf(openCard), state.value.review?.forgetting);
      if (preview.ok && card.peek()?.id === openCard.id) set({ preview: preview.value });
      return preview;
    }
    const read = await readStudyRows(services);
    const { review } = state.value;
    if (!read.ok || !review) return read;
    const collection = collectionOf(review.collection.deck, read.value, studyDayOf(clock.now()));
    const isQuizNext = findPendingQuiz(state.value) && (await isReviewFinished(collection));
    set({ review: { ...review, collection }, isWriting: false });
    if (isQuizNext) set({ question: findPendingQuiz(state.value) });
    return read;
  };

  const dropGradedElsewhere = async () => {
    const rows = await progress.touchedCards();
    if (!rows.ok) return rows;
    if (!state.value.isWriting) set(withoutGradedElsewhere(state.value, rows.value, pageAgeMs()));
    return readNext();
  };

  /** Shows a step at once and writes its events. Resolves with true if they are saved. */
  const take = async (step: PendingStep | null) => {
    if (!step) return false;
    set(step.state);
    // An answer to a quiz question has nothing to save.
    if (!step.state.isWriting) return true;
    return writeQueue.write(step.events, (written) => {
      set(stepSaved(state.value, step, written));
      void writeQueue.add(readNext);
    });
  };

  /** Reads the texts of all own cards, also after an edit. */
  const refresh = () =>
    writeQueue.add(async () => {
      const own = state.value.review ? await readOwn(services, state.value.review) : ok(state.value.own);
      if (!own.ok) return own;
      void prepareCards(own.value.values());
      set(ownCardsRead(state.value, own.value));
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
    const counted = takeCountedCollection(services);
    const read = counted ? ok(counted) : await readCollection(services);
    return read.ok ? ok({ ...choose(read.value), collection: read.value }) : read;
  };

  /** With `mostCards`, the review ends after the first cards of the day's queue. */
  const load = (mostCards?: number, choose = (collection: Collection) => reviewOf(collection, { most: mostCards })) =>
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
      void prepareCards(own.value.values());
      // A formatted card is blank without its parser, but a plain card before it doesn't have to wait.
      const first = own.value.get(review.entries[0]?.card ?? '');
      if (first) await prepareCards([first]);
      set(beginReview(state.value, { review, own: own.value, questions, mostCards }, pageAgeMs()));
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
      load(cards, (collection) => reviewOf(collection, { most: cardsLeftOf(cards, collection, services.navigation) })),
    loadRetries: () => load(undefined, (collection) => reviewOf(collection, { most: 0, isExtra: true })),
    /** Asks more of the due cards, even if the day's minutes are used up. */
    goOn: () => load(undefined, reviewForMore),
    refresh,
    /**
     * Catches up when the learner returns. Cards that were graded elsewhere leave the review. On a new study day, an open
     * card stays and gets new due days, and a finished review makes way for today's.
     */
    catchUp: async () => {
      const { review, question, isWriting, mostCards } = state.value;
      if (!review || isWriting) return;
      if (card.peek() || (question && question.kind !== 'quiz')) await writeQueue.add(dropGradedElsewhere);
      else if (review.collection.today !== studyDayOf(clock.now())) await load(mostCards);
    },
    show: () => set(showAnswer(state.value, pageAgeMs())),
    grade: async (grade: Grade) => void (await take(gradeCard(state.value, grade, pageAgeMs(), clock.now()))),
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
    suspend: () => take(setCardAside(state.value, pageAgeMs())),
    /** Puts the open card off until tomorrow. */
    bury: () => take(setCardAside(state.value, pageAgeMs(), studyDayOf(clock.now()) + 1)),
    moduleOf: (id: string) => (state.value.review?.collection.cards.get(id) ?? state.value.own.get(id))?.module,
    rowOf: (id: string) => rowInReview(state.value, id),
    /** Repeats the read or write that failed, then does everything that waits for it. */
    retry: writeQueue.flush,
  };
}
