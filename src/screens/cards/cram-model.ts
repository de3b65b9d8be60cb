/** A round of cramming. It writes nothing to the log, and is kept in the browser's history so that it survives a reload. */
import { computed } from '@preact/signals';
import { answerCram, type Cram, openPlace, startCram } from '#scheduling/cram.ts';
import { type CardList, readCardList } from '#services/cards/card-list.ts';
import type { StudyCard } from '#services/cards/study-card.ts';
import type { Services } from '#services/services.ts';
import type { StorageFault } from '#services/study/progress-service.ts';
import { isDoubleTap } from '#features/cards/double-tap.ts';
import { keepLoading, stateOf } from '#features/page/screen-model.ts';
import { cardsToCram } from './cram-round.ts';

interface Round {
  readonly ids: readonly string[];
  readonly cram: Cram;
}

interface CramState {
  readonly queue: CardList['queue'] | null;
  readonly cards: ReadonlyMap<string, StudyCard>;
  readonly round: Round | null;
  /** The states before the last answers, the latest last. */
  readonly past: readonly Cram[];
  readonly isShown: boolean;
  readonly fault: StorageFault | null;
}

const MOST_UNDOS = 20;

export type CramModel = ReturnType<typeof createCramModel>;

export function createCramModel(services: Services) {
  const { state, set } = stateOf<CramState>({
    queue: null,
    cards: new Map(),
    round: null,
    past: [],
    isShown: false,
    fault: null,
  });
  let shownAtMs = 0;
  let isOpen = true;
  const keep = (round: Round, past: readonly Cram[]) => {
    set({ round, past, isShown: false });
    history.replaceState({ ...history.state, cramRound: round }, '');
  };
  const begin = (ids: readonly string[]) => keep({ ids, cram: startCram(ids.length) }, []);

  const load = async () => {
    const list = await readCardList(services);
    if (!isOpen) return;
    if (!list.ok) return set({ fault: list.fault });
    const cards = new Map(list.value.cards.flatMap(({ card, isDeleted }) => (isDeleted ? [] : [[card.id, card]])));
    const round = state.value.round ?? (history.state?.cramRound as Round | undefined);
    set({ queue: list.value.queue, cards, fault: null });
    if (!round) begin(cardsToCram(list.value, location.search));
    else if (round.ids.every((id) => cards.has(id))) set({ round });
    // A card was deleted in the meantime, so a new round takes over the cards that do not stick yet.
    else begin(unfinished(round).filter((id) => cards.has(id)));
  };

  return {
    state,
    load,
    card: computed(() => {
      const { round, cards } = state.value;
      return round ? cards.get(round.ids[openPlace(round.cram) ?? -1] ?? '') : undefined;
    }),
    watch: () => {
      const stop = keepLoading(services.progress, load, ['ownCard', 'wording']);
      return () => {
        isOpen = false;
        stop();
      };
    },
    show: () => {
      shownAtMs = services.pageAgeMs();
      set({ isShown: true });
    },
    answer: (isKnown: boolean) => {
      const { round, past, isShown } = state.value;
      if (!round || !isShown || isDoubleTap(shownAtMs, services.pageAgeMs())) return;
      keep({ ...round, cram: answerCram(round.cram, isKnown) }, [...past, round.cram].slice(-MOST_UNDOS));
    },
    undo: () => {
      const { round, past } = state.value;
      const cram = past.at(-1);
      if (round && cram) keep({ ...round, cram }, past.slice(0, -1));
    },
    repeatMissed: () => {
      const { round } = state.value;
      if (round) begin(round.cram.missed.flatMap((place) => round.ids[place] ?? []));
    },
  };
}

const unfinished = ({ ids, cram }: Round): readonly string[] => [
  ...cram.retries.flatMap(({ place }) => ids[place] ?? []),
  ...ids.slice(cram.next),
];
