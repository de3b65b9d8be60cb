/** A round of cramming. It changes no schedule, and is kept on the device so that it can be continued. */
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

interface CramState {
  readonly collection: CardList['collection'] | null;
  readonly cards: ReadonlyMap<string, StudyCard>;
  readonly round: CramRound | null;
  /** The cards of optional sections that the address selects. */
  readonly optional: ReadonlySet<string>;
  /** The states before the last answers, the latest last. */
  readonly past: readonly CramRound[];
  readonly isShown: boolean;
  /** Set between two batches. */
  readonly isOnBreak: boolean;
  readonly error: StorageError | null;
}

const MOST_UNDOS = 20;

/** Only unfinished rounds are kept on the device, so this lets the result of a finished round survive a reload too. */
const ROUND: HistoryStateKey<CramRound> = { name: 'cramRound' };

export type CramModel = ReturnType<typeof createCramModel>;

export function createCramModel(services: Services) {
  const { navigation } = services;
  const { state, set } = createModelState<CramState>({
    collection: null,
    cards: new Map(),
    round: null,
    optional: new Set(),
    past: [],
    isShown: false,
    isOnBreak: false,
    error: null,
  });
  let shownAtMs = 0;
  let isOpen = true;
  let query = '';
  let chosen: readonly string[] = [];
  /** The place that the device had kept when this tab last looked. Another tab may have moved it since. */
  let seenPlace: string | undefined;
  const keep = (round: CramRound, past: readonly CramRound[], isResting = false) => {
    set({ round, past, isShown: false, isOnBreak: isResting });
    saveCramRound(query, round);
    seenPlace = JSON.stringify(loadCramRound(query));
    navigation.setEntryState(ROUND, round);
  };
  const hasMovedElsewhere = (): boolean => {
    const kept = loadCramRound(query);
    return kept !== undefined && JSON.stringify(kept) !== seenPlace;
  };
  const begin = (ids: readonly string[], past: readonly CramRound[] = []) =>
    keep({ ids, cram: startCram(ids.length), followsFilter: false }, past);
  const selected = (isCore = false) => (isCore ? chosen.filter((id) => !state.value.optional.has(id)) : chosen);
  const beginFiltered = (isCore = false, past: readonly CramRound[] = []) => {
    const ids = selected(isCore);
    keep({ ids, cram: startCram(ids.length), followsFilter: true, isCore }, past);
  };

  const writeQueue = createWriteQueue(services, (error) => set({ error }));
  let markedDay: StudyDay | undefined;
  /** Makes today a day of study in the calendar, unless another answer already has. */
  const markStudyDay = async (): Promise<void> => {
    const today = toStudyDay(services.clock.now());
    if (markedDay === today) return;
    markedDay = today;
    const row = await services.progress.row('day', String(today));
    if (!row.ok || !row.value?.hasOtherAnswers) await writeQueue.write([{ kind: 'cardsCrammed' }]);
  };

  const load = async () => {
    const list = await readCardList(services);
    if (!isOpen) return;
    if (!list.ok) return set({ error: list.error });
    const cards = new Map(list.value.cards.flatMap(({ card, isDeleted }) => (isDeleted ? [] : [[card.id, card]])));
    if (!state.value.round) query = navigation.currentUrl().query;
    const ids = selectCardsToCram(list.value, query, navigation.entryState(SELECTED_CARDS_KEY));
    // A formatted card is blank until its parser has loaded.
    await preloadCardRenderers([...ids, ...(loadCramRound(query)?.ids ?? [])].flatMap((id) => cards.get(id) ?? []));
    if (!isOpen) return;
    chosen = ids;
    const optional = new Set(chosen.filter((id) => 'isDeeper' in (cards.get(id) ?? {})));
    set({ collection: list.value.collection, cards, optional, error: null });
    const kept = loadCramRound(query);
    if (hasMovedElsewhere()) set({ round: null, past: [], isShown: false, isOnBreak: false });
    seenPlace = JSON.stringify(kept);
    const round = state.value.round ?? (kept ? continued(kept, selected(kept.isCore)) : navigation.entryState(ROUND));
    if (!round && query === SELECTED_CARDS_QUERY) begin(chosen);
    else if (!round) beginFiltered(shouldStartWithCore(parseCardFilter(query)));
    else if (unfinished(round).every((id) => cards.has(id))) set({ round });
    // A card was deleted in the meantime, so a new round takes over the cards that do not stick yet.
    else begin(unfinished(round).filter((id) => cards.has(id)));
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
      const stop = loadAndWatch(services.progress, load, ['ownCard', 'wording']);
      const stopFollowing = onWindowEvents({ storage: () => void (hasMovedElsewhere() && load()) });
      return () => {
        isOpen = false;
        stop();
        stopFollowing();
      };
    },
    show: () => {
      shownAtMs = services.pageAgeMs();
      set({ isShown: true });
    },
    answer: (isKnown: boolean) => {
      const { round, past, isShown } = state.value;
      if (!round || !isShown || isDoubleTap(shownAtMs, services.pageAgeMs())) return;
      const cram = answerCram(round.cram, isKnown);
      shownAtMs = services.pageAgeMs();
      keep({ ...round, cram }, [...past, round].slice(-MOST_UNDOS), endsCramBatch(round.cram, cram));
      void markStudyDay();
    },
    nextBatch: () => {
      if (!isDoubleTap(shownAtMs, services.pageAgeMs())) set({ isOnBreak: false });
    },
    undo: () => {
      const { past, cards } = state.value;
      const round = past.at(-1);
      if (round && unfinished(round).every((id) => cards.has(id))) keep(round, past.slice(0, -1));
    },
    /** Undo takes this back, like an answer. */
    startAgain: () => {
      const { round, cards } = state.value;
      if (!round) return;
      if (query !== SELECTED_CARDS_QUERY) beginFiltered(round.isCore, [round]);
      else {
        begin(
          round.ids.filter((id) => cards.has(id)),
          [round],
        );
      }
    },
    /** Keeps the place, and adds the cards of the optional sections at the end. */
    addOptional: () => {
      const { round, past } = state.value;
      if (round) keep(continued({ ...round, isCore: false }, chosen), [...past, round].slice(-MOST_UNDOS));
    },
    repeatMissed: () => {
      const { round, cards } = state.value;
      if (round) begin(round.cram.missed.flatMap((index) => round.ids[index] ?? []).filter((id) => cards.has(id)));
    },
  };
}

/** A kept round goes on with the cards that its address selects now and that it has not asked yet. */
function continued(round: CramRound, chosen: readonly string[]): CramRound {
  if (!round.followsFilter) return round;
  const ids = [...new Set([...round.ids, ...chosen])];
  return { ...round, ids, cram: { ...round.cram, size: ids.length } };
}

const unfinished = ({ ids, cram }: CramRound): readonly string[] => [
  ...cram.retries.flatMap(({ place }) => ids[place] ?? []),
  ...ids.slice(cram.next),
];
