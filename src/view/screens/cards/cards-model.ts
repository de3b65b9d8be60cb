/** The list of cards: its filter, the cards that the learner has ticked, and the changes that they make. */
import { computed, signal } from '@preact/signals';
import { ok } from '#base/result.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { type CardFilter, filterCards, emptyCardFilter } from '#device/services/cards/card-filter.ts';
import { type CardList, readCardList } from '#device/services/cards/card-list.ts';
import { type FirstCardPage, readFirstCardPage } from '#device/services/cards/first-cards.ts';
import type { Services } from '#device/services/services.ts';
import { runInterruptibleAction } from '#device/services/study/interruptible.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';
import { describeStorageError } from '#view/features/saving/describe-storage-error.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import type { CardChange } from './card-changes.ts';

/** Says what has just happened. */
interface Outcome {
  readonly words: string;
  /** Where the new card went, unless that deck is already open. */
  readonly deckPath?: string | undefined;
  readonly undo?: (() => Promise<void>) | undefined;
}

/** The journal is in localStorage, which has little room, so a change to more cards than this goes straight to the log. */
const MOST_JOURNAL_CHARACTERS = 50_000;

export type CardsModel = ReturnType<typeof createCardsModel>;

export function createCardsModel(services: Services) {
  const { progress, clock } = services;
  const list = signal<CardList | null>(null);
  /** What a very long list begins with. It is shown until `list` has been read. */
  const first = signal<FirstCardPage | null>(null);
  const filter = signal<CardFilter>(emptyCardFilter);
  /** `null` unless the learner is selecting cards. */
  const ticked = signal<ReadonlySet<string> | null>(null);
  const outcome = signal<Outcome | null>(null);
  const error = signal<StorageError | null>(null);
  const isWriting = signal(false);
  const found = computed(() => (list.value ? filterCards(list.value, filter.value) : []));
  const queue = createWriteQueue(services, (failure) => (error.value = failure));

  let own: CardList['own'] | undefined;
  const load = createLatestLoader(async (isLatest) => {
    await queue.leftoversWritten;
    if (first.value === null && list.value === null) first.value = await readFirstCardPage(services);
    const read = await readCardList(services, own);
    if (!isLatest()) return;
    if (!read.ok) error.value = read.error;
    else [list.value, own] = [read.value, read.value.own];
  });

  const write = (events: readonly EventBody[], after: Outcome): Promise<unknown> => {
    isWriting.value = true;
    const finish = () => {
      isWriting.value = false;
      outcome.value = after;
    };
    if (JSON.stringify(events).length <= MOST_JOURNAL_CHARACTERS) return queue.write(events, finish);
    return queue.add(async () => {
      const written = await runInterruptibleAction(() => progress.append(events, clock.now()));
      if (written.ok) finish();
      if (written.ok || written.error.kind !== 'interrupted') return written;
      // The change has to leave the queue, or the next write would repeat it.
      [isWriting.value, outcome.value] = [false, { words: describeStorageError(written.error) }];
      return ok(null);
    });
  };

  return {
    list,
    first,
    filter,
    found,
    ticked,
    outcome,
    error,
    isWriting,
    /** The cards that an action applies to: the ticked ones that the filter shows or, outside selecting, all it shows. */
    chosen: computed(() => {
      const ids = ticked.value;
      return ids ? found.value.filter(({ card }) => ids.has(card.id)) : found.value;
    }),
    watch: () => {
      // This listener comes first, so the load that follows a change to the texts reads them again.
      const stopListening = progress.subscribe((kinds) => {
        if (kinds.has('ownCard')) own = undefined;
      });
      const stopLoading = loadAndWatch(progress, load);
      return () => {
        stopListening();
        stopLoading();
      };
    },
    toggle: (id: string) => {
      const ids = new Set(ticked.value);
      if (!ids.delete(id)) ids.add(id);
      ticked.value = ids;
    },
    apply: async ({ events, undo, done }: CardChange) => {
      const version = createVersionId(services);
      ticked.value = null;
      const takeBack = undo && (async () => void (await write(undo(version), { words: 'Undone.' })));
      await write(events(version), { words: done, undo: takeBack });
    },
    retry: async () => {
      await queue.flush();
      await load();
    },
  };
}
