/**
 * The model for a cram round. It doesn't change any schedules, and is saved on the device so that it can be resumed.
 */
import { computed } from '@preact/signals';
import { answerCram, endsCramBatch, getCurrentCramIndex, startCram } from '#study/scheduling/cram.ts';
import { type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { parseCardFilter } from '#device/services/cards/card-filter.ts';
import { type CardList, readCardList } from '#device/services/cards/card-list.ts';
import type { StudyCard } from '#device/services/cards/study-card.ts';
import type { HistoryStateKey } from '#device/services/device/navigation-service.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { isDoubleTap } from '#view/features/cards/double-tap.ts';
import { preloadCardRenderers } from '#view/features/cards/preload-renderers.ts';
import { loadAndWatch, createModelState } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { selectCardsToCram, shouldStartWithCore, SELECTED_CARDS_KEY, SELECTED_CARDS_QUERY } from './cram-round.ts';
import { saveCramRound, loadCramRound, type CramRound } from './saved-rounds.ts';

interface CramScreenState {
  readonly collection: CardList['collection'] | null;
  readonly cards: ReadonlyMap<string, StudyCard>;
  readonly round: CramRound | null;
  /** The IDs of the cards that the URL selects and that belong to optional sections. */
  readonly optionalIds: ReadonlySet<string>;
  /** Earlier states of the round, most recent last. */
  readonly undoStack: readonly CramRound[];
  /** Whether the current card's answer has been revealed. */
  readonly isShown: boolean;
  /** True between two batches. */
  readonly isOnBreak: boolean;
  readonly error: StorageError | null;
}

const MAX_UNDO_STEPS = 20;

/**
 * Only unfinished rounds are saved on the device, so the history entry is what lets a finished round's result survive a
 * reload.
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
    isShown: false,
    isOnBreak: false,
    error: null,
  });
  /** When the learner last revealed or answered a card. It's used to ignore double taps. */
  let lastTapAtMs = 0;
  let isScreenOpen = true;
  let query = '';
  /** The IDs of all the cards that the URL selects, in cramming order. */
  let candidateIds: readonly string[] = [];
  /** The saved round as JSON, as this tab last saw it. Another tab may have changed it since. */
  let lastSeenRoundJson: string | undefined;
  const updateRound = (round: CramRound, undoStack: readonly CramRound[], isOnBreak = false) => {
    set({ round, undoStack, isShown: false, isOnBreak });
    saveCramRound(query, round);
    lastSeenRoundJson = JSON.stringify(loadCramRound(query));
    navigation.setEntryState(ROUND_KEY, round);
  };
  const hasChangedInOtherTab = (): boolean => {
    const savedRound = loadCramRound(query);
    return savedRound !== undefined && JSON.stringify(savedRound) !== lastSeenRoundJson;
  };
  const startFixedRound = (ids: readonly string[], past: readonly CramRound[] = []) =>
    updateRound({ ids, cram: startCram(ids.length), followsFilter: false }, past);
  const selectIds = (isCore = false) =>
    isCore ? candidateIds.filter((id) => !state.value.optionalIds.has(id)) : candidateIds;
  const startFilteredRound = (isCore = false, past: readonly CramRound[] = []) => {
    const ids = selectIds(isCore);
    updateRound({ ids, cram: startCram(ids.length), followsFilter: true, isCore }, past);
  };

  const writeQueue = createWriteQueue(services, (error) => set({ error }));
  let markedDay: StudyDay | undefined;
  /** Marks today as a study day in the calendar, unless another answer has already done so. */
  const markStudyDay = async (): Promise<void> => {
    const today = toStudyDay(services.clock.now());
    if (markedDay === today) return;
    markedDay = today;
    const row = await services.progress.row('day', String(today));
    if (!row.ok || !row.value?.hasOtherAnswers) await writeQueue.write([{ kind: 'cardsCrammed' }]);
  };

  const load = async () => {
    const list = await readCardList(services);
    if (!isScreenOpen) return;
    if (!list.ok) return set({ error: list.error });
    const cards = new Map(list.value.cards.flatMap(({ card, isDeleted }) => (isDeleted ? [] : [[card.id, card]])));
    if (!state.value.round) query = navigation.currentUrl().query;
    const ids = selectCardsToCram(list.value, query, navigation.entryState(SELECTED_CARDS_KEY));
    // A formatted card is blank until its parser has loaded.
    await preloadCardRenderers([...ids, ...(loadCramRound(query)?.ids ?? [])].flatMap((id) => cards.get(id) ?? []));
    if (!isScreenOpen) return;
    candidateIds = ids;
    const optionalIds = new Set(candidateIds.filter((id) => 'isDeeper' in (cards.get(id) ?? {})));
    set({ collection: list.value.collection, cards, optionalIds, error: null });
    const savedRound = loadCramRound(query);
    if (hasChangedInOtherTab()) set({ round: null, undoStack: [], isShown: false, isOnBreak: false });
    lastSeenRoundJson = JSON.stringify(savedRound);
    const round =
      state.value.round ??
      (savedRound ? extendRound(savedRound, selectIds(savedRound.isCore)) : navigation.entryState(ROUND_KEY));
    if (!round && query === SELECTED_CARDS_QUERY) startFixedRound(candidateIds);
    else if (!round) startFilteredRound(shouldStartWithCore(parseCardFilter(query)));
    else if (listUnfinishedIds(round).every((id) => cards.has(id))) set({ round });
    // A card has been deleted in the meantime, so start a new round with the remaining unfinished cards.
    else startFixedRound(listUnfinishedIds(round).filter((id) => cards.has(id)));
  };

  return {
    state,
    retry: async () => {
      await load();
      await writeQueue.flush();
    },
    card: computed(() => {
      const { round, cards } = state.value;
      return round ? cards.get(round.ids[getCurrentCramIndex(round.cram) ?? -1] ?? '') : undefined;
    }),
    watch: () => {
      const stopWatchingLog = loadAndWatch(services.progress, load, ['ownCard', 'wording']);
      const stopWatchingStorage = onWindowEvents({ storage: () => void (hasChangedInOtherTab() && load()) });
      return () => {
        isScreenOpen = false;
        stopWatchingLog();
        stopWatchingStorage();
      };
    },
    show: () => {
      lastTapAtMs = services.pageAgeMs();
      set({ isShown: true });
    },
    answer: (isKnown: boolean) => {
      const { round, undoStack, isShown } = state.value;
      if (!round || !isShown || isDoubleTap(lastTapAtMs, services.pageAgeMs())) return;
      const cram = answerCram(round.cram, isKnown);
      lastTapAtMs = services.pageAgeMs();
      updateRound({ ...round, cram }, [...undoStack, round].slice(-MAX_UNDO_STEPS), endsCramBatch(round.cram, cram));
      void markStudyDay();
    },
    nextBatch: () => {
      if (!isDoubleTap(lastTapAtMs, services.pageAgeMs())) set({ isOnBreak: false });
    },
    undo: () => {
      const { undoStack, cards } = state.value;
      const round = undoStack.at(-1);
      if (round && listUnfinishedIds(round).every((id) => cards.has(id))) updateRound(round, undoStack.slice(0, -1));
    },
    /** Restarts the round. This can be undone, just like an answer. */
    startAgain: () => {
      const { round, cards } = state.value;
      if (!round) return;
      if (query !== SELECTED_CARDS_QUERY) startFilteredRound(round.isCore, [round]);
      else {
        startFixedRound(
          round.ids.filter((id) => cards.has(id)),
          [round],
        );
      }
    },
    /** Appends the cards from optional sections to the round, without losing the learner's position. */
    addOptional: () => {
      const { round, undoStack } = state.value;
      if (round) {
        updateRound(
          extendRound({ ...round, isCore: false }, candidateIds),
          [...undoStack, round].slice(-MAX_UNDO_STEPS),
        );
      }
    },
    repeatMissed: () => {
      const { round, cards } = state.value;
      if (round) {
        startFixedRound(round.cram.missed.flatMap((index) => round.ids[index] ?? []).filter((id) => cards.has(id)));
      }
    },
  };
}

/** If the round follows a filter, appends any of `matchingIds` that it doesn't contain yet. */
function extendRound(round: CramRound, matchingIds: readonly string[]): CramRound {
  if (!round.followsFilter) return round;
  const ids = [...new Set([...round.ids, ...matchingIds])];
  return { ...round, ids, cram: { ...round.cram, size: ids.length } };
}

const listUnfinishedIds = ({ ids, cram }: CramRound): readonly string[] => [
  ...cram.retries.flatMap(({ place: index }) => ids[index] ?? []),
  ...ids.slice(cram.next),
];
