/** Runs the transitions of a review, and reads and writes the log for them. */
import { computed } from '@preact/signals';
import { ok } from '#base/result.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import type { Grade } from '#scheduling/memory.ts';
import { studyDayOf } from '#scheduling/study-day.ts';
import { readOwnCards } from '#services/cards/read-own-cards.ts';
import { takeCountedQueue } from '#services/study/counted-queue.ts';
import { previewGrades } from '#services/study/grading.ts';
import { rowsByCard } from '#services/study/own-deck.ts';
import { readStudyRows } from '#services/study/study-rows.ts';
import type { Services } from '#services/services.ts';
import { queueForMore, queueOfDay, todaysQueue, type TodaysQueue } from '#services/study/todays-queue.ts';
import { prepareCards } from '#features/cards/prepare-cards.ts';
import { createWriteQueue } from '#features/saving/write-queue.ts';
import { stateOf } from '#features/page/screen-model.ts';
import { withRetries } from '#services/study/retries.ts';
import { cardsLeftOf } from './review-size.ts';
import {
  beginReview,
  closeDrill,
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

/** If the drills cannot be loaded, the review simply asks the cards themselves. */
const drillsFrom = (loader: 'loadCardDrills' | 'loadMissed', services: Services, queue: TodaysQueue) =>
  import('./load-card-drills.ts').then((file) => file[loader](services, queue)).catch(() => []);

const readOwn = ({ progress }: Services, { entries, deck }: TodaysQueue, count?: number) =>
  readOwnCards(
    progress,
    deck,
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
   * because the last screen says when the next review is.
   */
  const readNext = async () => {
    const openCard = card.peek();
    if (openCard) {
      const preview = await previewGrades(services, openCard.id, majorOf(openCard), state.value.queue?.forgetting);
      if (preview.ok && card.peek()?.id === openCard.id) set({ preview: preview.value });
      return preview;
    }
    const read = await readStudyRows(services);
    const { queue } = state.value;
    if (!read.ok || !queue) return read;
    const [studyRows, today] = [read.value, studyDayOf(clock.now())];
    const rows = rowsByCard(studyRows.cardRows, queue.ownCards);
    set({ queue: { ...queue, today, rows, studyRows }, isWriting: false });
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
    return writeQueue.write(step.events, (written) => {
      set(stepSaved(state.value, step, written));
      void writeQueue.add(readNext);
    });
  };

  /** Reads the texts of all own cards, also after an edit. */
  const refresh = () =>
    writeQueue.add(async () => {
      const own = state.value.queue ? await readOwn(services, state.value.queue) : ok(state.value.own);
      if (!own.ok) return own;
      void prepareCards(own.value.values());
      set(ownCardsRead(state.value, own.value));
      return readNext();
    });

  const prepareDrills = async (queue: TodaysQueue) => {
    await writeQueue.add(readNext);
    const drills = await drillsFrom('loadCardDrills', services, queue);
    if (drills.length > 0) set({ drills: [...state.value.drills, ...drills] });
  };

  /** The filter of the list of cards, if the learner reviews only what it finds. */
  let query = '';
  const readQueue = async () => {
    if (query) return (await import('#services/cards/filtered-queue.ts')).readFilteredQueue(services, query);
    const counted = takeCountedQueue(services);
    return counted ? ok(counted) : todaysQueue(services);
  };

  /** With `mostCards`, the review ends after the first cards of the day's queue. */
  const load = (mostCards?: number, choose = (queue: TodaysQueue) => queue) =>
    writeQueue.add(async () => {
      const read = await readQueue();
      if (!read.ok) return read;
      const queue = withRetries(choose(read.value), mostCards);
      // Missed questions come first, so the review has to wait for them.
      const drills = queue.missed.length > 0 ? await drillsFrom('loadMissed', services, queue) : [];
      const own = await readOwn(services, queue, FIRST_TEXTS);
      if (!own.ok) return own;
      void prepareCards(own.value.values());
      // A formatted card is blank without its parser, but a plain card before it doesn't have to wait.
      const first = own.value.get(queue.entries[0]?.card ?? '');
      if (first) await prepareCards([first]);
      set(beginReview(state.value, { queue, own: own.value, drills, mostCards }, pageAgeMs()));
      const { waiting } = state.value.session;
      if (waiting.length > 0) void prepareDrills(queue);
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
      load(cards, (queue) => ({
        ...queue,
        entries: queue.entries.slice(0, cardsLeftOf(cards, queue, services.navigation)),
      })),
    loadRetries: () =>
      load(undefined, ({ deck, studyRows, today }) => ({
        ...queueOfDay(deck, studyRows, today, { isExtra: true }),
        entries: [],
      })),
    /** Asks more of the due cards, even if the day's minutes are used up. */
    goOn: () => (state.value.queue?.filter ? load() : load(undefined, queueForMore)),
    refresh,
    /**
     * Catches up when the learner returns. Cards that were graded elsewhere leave the review. On a new study day, an open
     * card stays and gets new due days, and a finished review makes way for today's.
     */
    catchUp: async () => {
      const { queue, drill, isWriting, mostCards } = state.value;
      if (!queue || isWriting) return;
      if (card.peek() || drill) await writeQueue.add(dropGradedElsewhere);
      else if (queue.today !== studyDayOf(clock.now())) await load(mostCards);
    },
    show: () => set(showAnswer(state.value, pageAgeMs())),
    grade: async (grade: Grade) => void (await take(gradeCard(state.value, grade, pageAgeMs(), clock.now()))),
    closeDrill: () => set(closeDrill(state.value, pageAgeMs())),
    undo: async () => void (await take(undoLastStep(state.value, pageAgeMs()))),
    /** Puts the open card away until the learner brings it back. */
    suspend: () => take(setCardAside(state.value, pageAgeMs())),
    /** Puts the open card off until tomorrow. */
    bury: () => take(setCardAside(state.value, pageAgeMs(), studyDayOf(clock.now()) + 1)),
    moduleOf: (id: string) => (state.value.queue?.cards.get(id) ?? state.value.own.get(id))?.module,
    rowOf: (id: string) => rowInReview(state.value, id),
    /** Repeats the read or write that failed, then does everything that waits for it. */
    retry: writeQueue.flush,
  };
}
