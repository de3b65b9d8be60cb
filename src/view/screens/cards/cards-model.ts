/** The model for the card list: its filter, the selected cards, and the changes that the learner makes to them. */
import { computed, signal } from '@preact/signals';
import { ok } from '#base/result.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { type CardFilter, filterCards, emptyCardFilter } from '#study/cards/card-filter.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { type FirstCardPage, readFirstCardPage } from '#device/services/cards/first-cards.ts';
import type { Services } from '#device/services/services.ts';
import { runInterruptibleAction } from '#device/page-freeze/interruptible.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { describeStorageError } from '#view/features/saving/describe-storage-error.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import type { CardChange } from './card-changes.ts';

/** The notice shown after a change. */
interface ChangeOutcome {
  readonly message: string;
  /** The path of the deck that a new card was added to, unless that deck is already open. */
  readonly deckPath?: string | undefined;
  readonly undo?: (() => Promise<void>) | undefined;
}

/**
 * The journal lives in localStorage, which has a small quota. If a change's JSON is longer than this, it skips the
 * journal and goes straight to the log.
 */
const MAX_JOURNAL_CHARACTERS = 50_000;

export type CardsModel = ReturnType<typeof createCardsModel>;

export function createCardsModel(services: Services) {
  const { progress, clock } = services;
  /** `null` until the cards have loaded. */
  const list = signal<CardList | null>(null);
  /** The first page of a very long list. It's shown until `list` has loaded. */
  const firstPage = signal<FirstCardPage | null>(null);
  const filter = signal<CardFilter>(emptyCardFilter);
  /** The IDs of the selected cards, or `null` if the learner isn't selecting cards. */
  const selectedIds = signal<ReadonlySet<string> | null>(null);
  const outcome = signal<ChangeOutcome | null>(null);
  const error = signal<StorageError | null>(null);
  const isWriting = signal(false);
  const matchingCards = computed(() => (list.value ? filterCards(list.value, filter.value) : []));
  const queue = createWriteQueue(services, (failure) => (error.value = failure));

  /** The learner's own cards from the last load. They're reused until one of them changes in the log. */
  let cachedOwnCards: CardList['own'] | undefined;
  const reader = createProgressReader(progress, {
    read: async () => {
      // Wait for any events that an earlier page left in the journal, so that the list reflects them.
      await queue.leftoversWritten;
      if (firstPage.value === null && list.value === null) firstPage.value = await readFirstCardPage(services);
      return readCardList(services, cachedOwnCards);
    },
    show: (result) => {
      if (!result.ok) error.value = result.error;
      else [list.value, cachedOwnCards] = [result.value, result.value.own];
    },
  });

  /**
   * Queues the events, and shows `successOutcome` once they're written. After a failure, `isWriting` stays true until a
   * retry succeeds.
   */
  const write = (events: readonly EventBody[], successOutcome: ChangeOutcome): Promise<unknown> => {
    isWriting.value = true;
    const finish = () => {
      isWriting.value = false;
      outcome.value = successOutcome;
    };
    if (JSON.stringify(events).length <= MAX_JOURNAL_CHARACTERS) return queue.write(events, finish);
    return queue.add(async () => {
      const result = await runInterruptibleAction(() => progress.append(events, clock.now()));
      if (result.ok) finish();
      if (result.ok || result.error.kind !== 'interrupted') return result;
      // The page was frozen during the write. Show that as the outcome, but report success to the queue, or its next
      // run would repeat the change.
      [isWriting.value, outcome.value] = [false, { message: describeStorageError(result.error) }];
      return ok(null);
    });
  };

  return {
    list,
    firstPage,
    filter,
    matchingCards,
    selectedIds,
    outcome,
    error,
    isWriting,
    /** The cards that an action applies to: all that match the filter or, while selecting, just the selected ones. */
    targetCards: computed(() => {
      const ids = selectedIds.value;
      return ids ? matchingCards.value.filter(({ card }) => ids.has(card.id)) : matchingCards.value;
    }),
    /** Loads the list and keeps it up to date. Returns a function that stops watching. */
    watch: () => {
      // Subscribe first, so that the cache is cleared before the reload that follows a change to the learner's cards.
      const stopListening = progress.subscribe((kinds) => {
        if (kinds.has('ownCard')) cachedOwnCards = undefined;
      });
      const stopLoading = reader.watch();
      return () => {
        stopListening();
        stopLoading();
      };
    },
    toggleSelected: (id: string) => {
      const ids = new Set(selectedIds.value);
      if (!ids.delete(id)) ids.add(id);
      selectedIds.value = ids;
    },
    /** Writes a change and ends the selection. The outcome offers Undo if the change supports it. */
    apply: async ({ events, undo, doneMessage }: CardChange) => {
      const version = createVersionId(services);
      selectedIds.value = null;
      const undoChange =
        undo &&
        (async () => {
          await write(undo(version), { message: 'Undone.' });
        });
      await write(events(version), { message: doneMessage, undo: undoChange });
    },
    retry: async () => {
      await queue.flush();
      await reader.reload();
    },
  };
}
