/**
 * The model for a cram round: one pass through a set of cards, in which missed cards repeat until they're known.
 * Cramming never changes review schedules. Unfinished rounds are saved on the device, so that they can be resumed.
 *
 * A filtered round covers whatever the URL's filter selects, while a fixed round has a set list of cards. Cards from
 * optional ("Go deeper") sections have `isDeeper`, and a round with `isCore` leaves them out.
 */
import { computed } from '@preact/signals';
import { isDeepEqual } from '#base/deep-equal.ts';
import { ok } from '#base/result.ts';
import { answerCram, endsCramBatch, getCurrentCramIndex, startCram } from '#study/scheduling/cram.ts';
import { type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { parseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { isDoubleTap } from '#view/features/cards/double-tap.ts';
import { preloadCardRenderers } from '#view/features/cards/preload-renderers.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { selectCardsToCram, shouldStartWithCore, SELECTED_CARDS_KEY, SELECTED_CARDS_QUERY } from './cram-round.ts';
import { filterRound, saveCramRound, loadCramRound, type CramRound } from './saved-rounds.ts';

interface CramScreenState {
  readonly collection: CardList['collection'] | null;
  /** Every card that isn't deleted, by ID, whether or not it's in the round. */
  readonly cards: ReadonlyMap<string, StudyCard>;
  readonly round: CramRound | null;
  /** The IDs of the cards that the URL selects and that belong to optional sections. */
  readonly optionalIds: ReadonlySet<string>;
  /** Earlier states of the round, most recent last. */
  readonly undoStack: readonly CramRound[];
  readonly isAnswerRevealed: boolean;
  /** True between two batches. */
  readonly isOnBreak: boolean;
  readonly error: StorageError | null;
}

const MAX_UNDO_STEPS = 20;

/**
 * Keeps the round in history state, so that a finished round's result survives a reload. localStorage only holds
 * unfinished rounds.
 */
const ROUND_KEY: HistoryStateKey<CramRound> = { name: 'cramRound' };

export type CramModel = ReturnType<typeof createCramModel>;

export function createCramModel(services: Services) {
  const { navigation } = services;
  const { state, set } = createModelState<CramScreenState>({
    collection: null,
    cards: new Map(),
    round: null,
    optionalIds: new Set(),
    undoStack: [],
    isAnswerRevealed: false,
    isOnBreak: false,
    error: null,
  });
  /** When the learner last revealed or answered a card, on the `pageAgeMs` clock. It's used to ignore double taps. */
  let lastTapAtMs = 0;
  /** The URL's query string. It selects the cards, and is also the key that the round is saved under. */
  let urlQuery = '';
  /** The IDs of all the cards that the URL selects, in cramming order. */
  let candidateIds: readonly string[] = [];
  /** The saved round as this tab last saw it. Another tab may have changed it since. */
  let lastSeenRound: CramRound | undefined;
  /** Shows the round with its answer hidden, and saves it to localStorage and the history entry. */
  const commitRound = (round: CramRound, undoStack: readonly CramRound[], isOnBreak = false) => {
    set({ round, undoStack, isAnswerRevealed: false, isOnBreak });
    saveCramRound(urlQuery, round);
    // Saving may trim or delete the round, so read back what was stored.
    lastSeenRound = loadCramRound(urlQuery);
    navigation.setEntryState(ROUND_KEY, round);
  };
  /** Whether another tab has saved a different round for this URL. Deleting the saved round doesn't count. */
  const hasChangedInOtherTab = (): boolean => {
    const savedRound = loadCramRound(urlQuery);
    return savedRound !== undefined && !isDeepEqual(savedRound, lastSeenRound);
  };
  const startFixedRound = (ids: readonly string[], undoStack: readonly CramRound[] = []) =>
    commitRound({ ids, cram: startCram(ids.length), followsFilter: false }, undoStack);
  const listCandidateIds = (excludesOptional = false) =>
    excludesOptional ? candidateIds.filter((id) => !state.value.optionalIds.has(id)) : candidateIds;
  const startFilteredRound = (isCore = false, undoStack: readonly CramRound[] = []) => {
    const ids = listCandidateIds(isCore);
    commitRound({ ids, cram: startCram(ids.length), followsFilter: true, isCore }, undoStack);
  };
  const resumeRound = (round: CramRound): void => {
    const { cards, collection, undoStack } = state.value;
    // The URL only selects suspended cards if the learner has asked for them.
    const isStillAsked = (id: string): boolean =>
      cards.has(id) && (!collection?.rows.get(id)?.isSuspended || candidateIds.includes(id));
    const trim = (anyRound: CramRound): CramRound => filterRound(anyRound, isStillAsked);
    const remainingRound = trim(round);
    if (remainingRound === round) set({ round, undoStack: undoStack.map(trim) });
    else commitRound(remainingRound, undoStack.map(trim));
  };

  const writeQueue = createWriteQueue(services, (error) => set({ error }));
  let lastMarkedDay: StudyDay | undefined;
  /**
   * Logs `cardsCrammed`, so that today counts as a study day, unless today's row already has `hasOtherAnswers`. It only
   * checks once a day.
   */
  const markStudyDay = async (): Promise<void> => {
    const today = toStudyDay(services.clock.now());
    if (lastMarkedDay === today) return;
    lastMarkedDay = today;
    const dayRowResult = await services.progress.row('day', String(today));
    if (!dayRowResult.ok || !dayRowResult.value?.hasOtherAnswers) await writeQueue.write([{ kind: 'cardsCrammed' }]);
  };

  const readCards = async () => {
    const listResult = await readCardList(services);
    if (!listResult.ok) return listResult;
    const cards = new Map(
      listResult.value.cards.flatMap(({ card, isDeleted }) => (isDeleted ? [] : [[card.id, card]])),
    );
    const query = state.value.round ? urlQuery : navigation.currentUrl().query;
    const selectedIds = selectCardsToCram(listResult.value, query, navigation.entryState(SELECTED_CARDS_KEY));
    // A formatted card is blank until its parser has loaded.
    await preloadCardRenderers(
      [...selectedIds, ...(loadCramRound(query)?.ids ?? [])].flatMap((id) => cards.get(id) ?? []),
    );
    return ok({ collection: listResult.value.collection, cards, query, selectedIds });
  };

  /**
   * Picks the round to show. It prefers the round in memory, then the saved one, then the one in the history entry, and
   * otherwise starts a new one. It runs again when a card's text changes or another tab saves the round.
   */
  const showRound = (result: Awaited<ReturnType<typeof readCards>>): void => {
    if (!result.ok) return set({ error: result.error });
    const { collection, cards, query, selectedIds } = result.value;
    urlQuery = query;
    candidateIds = selectedIds;
    const optionalIds = new Set(candidateIds.filter((id) => 'isDeeper' in (cards.get(id) ?? {})));
    set({ collection, cards, optionalIds, error: null });
    const savedRound = loadCramRound(urlQuery);
    // If another tab has moved on, drop this tab's round in favour of the saved one. This must come before
    // `lastSeenRound` is updated, because the check compares against it.
    if (hasChangedInOtherTab()) set({ round: null, undoStack: [], isAnswerRevealed: false, isOnBreak: false });
    lastSeenRound = savedRound;
    const round =
      state.value.round ??
      (savedRound ? extendRound(savedRound, listCandidateIds(savedRound.isCore)) : navigation.entryState(ROUND_KEY));
    if (round) resumeRound(round);
    else if (urlQuery === SELECTED_CARDS_QUERY) startFixedRound(candidateIds);
    else startFilteredRound(shouldStartWithCore(parseCardFilter(urlQuery)));
  };
  const reader = createProgressReader(services.progress, {
    kinds: ['card', 'ownCard', 'wording'],
    read: readCards,
    show: showRound,
  });

  return {
    state,
    retry: async () => {
      await reader.reload();
      await writeQueue.flush();
    },
    /** The card to show, or `undefined` if there's no round yet or it's finished. */
    currentCard: computed(() => {
      const { round, cards } = state.value;
      return round ? cards.get(round.ids[getCurrentCramIndex(round.cram) ?? -1] ?? '') : undefined;
    }),
    /** Loads the round and keeps it up to date. Returns a function that stops watching. */
    watch: () => {
      const stopWatchingLog = reader.watch();
      const stopWatchingStorage = onWindowEvents({ storage: () => void (hasChangedInOtherTab() && reader.reload()) });
      return () => {
        stopWatchingLog();
        stopWatchingStorage();
      };
    },
    revealAnswer: () => {
      lastTapAtMs = services.pageAgeMs();
      set({ isAnswerRevealed: true });
    },
    answer: (isKnown: boolean) => {
      const { round, undoStack, isAnswerRevealed } = state.value;
      if (!round || !isAnswerRevealed || isDoubleTap(lastTapAtMs, services.pageAgeMs())) return;
      const cram = answerCram(round.cram, isKnown);
      lastTapAtMs = services.pageAgeMs();
      commitRound({ ...round, cram }, [...undoStack, round].slice(-MAX_UNDO_STEPS), endsCramBatch(round.cram, cram));
      void markStudyDay();
    },
    nextBatch: () => {
      if (!isDoubleTap(lastTapAtMs, services.pageAgeMs())) set({ isOnBreak: false });
    },
    undo: () => {
      const { undoStack } = state.value;
      const round = undoStack.at(-1);
      if (round) commitRound(round, undoStack.slice(0, -1));
    },
    /** Restarts the round. This can be undone, just like an answer. */
    startAgain: () => {
      const { round } = state.value;
      if (!round) return;
      if (urlQuery === SELECTED_CARDS_QUERY) startFixedRound(round.ids, [round]);
      else startFilteredRound(round.isCore, [round]);
    },
    /** Appends the cards from optional sections to the round, without losing the learner's position. */
    addOptional: () => {
      const { round, undoStack } = state.value;
      if (round) {
        commitRound(
          extendRound({ ...round, isCore: false }, candidateIds),
          [...undoStack, round].slice(-MAX_UNDO_STEPS),
        );
      }
    },
    /** Starts a fixed round with just the cards that were missed in this one. */
    repeatMissed: () => {
      const { round } = state.value;
      if (round) startFixedRound(round.cram.missed.flatMap((index) => round.ids[index] ?? []));
    },
  };
}

/** If the round follows a filter, appends any of `matchingIds` that it doesn't contain yet. */
function extendRound(round: CramRound, matchingIds: readonly string[]): CramRound {
  if (!round.followsFilter) return round;
  const ids = [...new Set([...round.ids, ...matchingIds])];
  return { ...round, ids, cram: { ...round.cram, size: ids.length } };
}
