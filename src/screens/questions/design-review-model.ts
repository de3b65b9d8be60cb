import { computed } from '@preact/signals';
import { ok } from '#base/result.ts';
import type { DesignReviewRow } from '#progress/rows.ts';
import type { JournalEntry } from '#services/journal/journal.ts';
import { moveEntryToLog } from '#services/journal/journal-to-log.ts';
import type { StorageFault } from '#services/study/progress-service.ts';
import type { Services } from '#services/services.ts';
import { createWriteQueue } from '#features/saving/write-queue.ts';
import { keepLoading, stateOf } from '#features/page/screen-model.ts';

/** The review that is being written. */
export interface Draft {
  readonly review: string;
  readonly system: string;
  /** The answers by the id of their question. */
  readonly answers: Readonly<Record<string, string>>;
}

interface DesignReviewState {
  /**
   * All reviews, the newest first, including those that are still in the journal. `null` until the log has been read.
   */
  readonly kept: readonly DesignReviewRow[] | null;
  /** The review that is open, or `null` while the list is shown. */
  readonly draft: Draft | null;
  /** The version of the draft that is in the log, or `null` if there is none yet. */
  readonly saved: Draft | null;
  readonly fault: StorageFault | null;
}

export type DesignReviewModel = ReturnType<typeof createDesignReviewModel>;

export const systemName = ({ system }: Pick<Draft, 'system'>): string => system.trim() || 'A system without a name';

const filled = (answers: Draft['answers']) => Object.entries(answers).filter(([, text]) => text.trim() !== '');
const textOf = ({ system, answers }: Draft) =>
  JSON.stringify([system.trim(), filled(answers).toSorted(([one], [other]) => (one < other ? -1 : 1))]);
const isBlank = ({ system, answers }: Draft) => system.trim() === '' && filled(answers).length === 0;

/** The reviews of the log, with the changes that the journal still holds. */
function withUnwritten(rows: readonly DesignReviewRow[], entries: readonly JournalEntry[]): readonly DesignReviewRow[] {
  const reviews = new Map(rows.filter(({ isDeleted }) => !isDeleted).map((row) => [row.review, row]));
  for (const { at, events } of entries) {
    for (const event of events) {
      if (event.kind === 'designReviewSaved') reviews.set(event.review, { ...event, savedAt: at, isDeleted: false });
      if (event.kind === 'designReviewDeleted') reviews.delete(event.review);
    }
  }
  return [...reviews.values()].toSorted((one, other) => other.savedAt - one.savedAt);
}

/** Reviews of the learner's own systems. What is typed is saved as soon as a field or the page is left. */
export function createDesignReviewModel(services: Services) {
  const { progress, journal, clock, newSeed } = services;
  const { state, set } = stateOf<DesignReviewState>({ kept: null, draft: null, saved: null, fault: null });

  const queue = createWriteQueue(services, (fault) => set({ fault }));
  /** The text that was last put into the journal, until the log has it. */
  let unwritten: { readonly draft: Draft; readonly entry: JournalEntry } | null = null;

  const isSaved = computed(() => {
    const { draft, saved } = state.value;
    return draft === null || (saved === null ? isBlank(draft) : textOf(saved) === textOf(draft));
  });

  const newDraft = (): Draft => ({
    review: `${clock.now().at.toString(36)}-${newSeed().toString(36)}`,
    system: '',
    answers: {},
  });

  /** Reads the reviews from the log. If there are none when the screen opens, this starts a new one. */
  const load = async () => {
    await queue.leftoversWritten;
    const rows = await progress.rows('designReview');
    if (!rows.ok) {
      set({ kept: state.value.kept ?? [], draft: state.value.draft ?? newDraft(), fault: rows.fault });
      return;
    }
    const kept = withUnwritten(rows.value, journal.entries());
    const isFirst = state.value.kept === null && kept.length === 0;
    set({ kept, ...(isFirst && { draft: newDraft() }) });
  };

  /** Puts the draft into the journal before this function returns, because the page may be about to go. */
  const keepDraft = () => {
    const { draft } = state.value;
    if (draft === null || isSaved.value || unwritten?.draft === draft) return;
    const { review, system } = draft;
    const answers = Object.fromEntries(filled(draft.answers));
    const entry = journal.add([{ kind: 'designReviewSaved', review, system: system.trim(), answers }], clock.now());
    // The newer text replaces the older one, so that a device that stays full does not collect them all.
    if (unwritten?.draft.review === review) journal.remove(unwritten.entry);
    unwritten = { draft, entry };
  };

  const writeDraft = async () => {
    if (unwritten === null) return ok(null);
    const { draft, entry } = unwritten;
    const written = await moveEntryToLog(services, entry);
    if (!written.ok) return written;
    if (unwritten.entry === entry) unwritten = null;
    if (state.value.draft?.review === draft.review) set({ saved: draft });
    return written;
  };

  /** Resolves to whether the log now holds the draft. */
  const save = async (): Promise<boolean> => {
    keepDraft();
    if (unwritten !== null) await queue.add(writeDraft);
    return isSaved.value;
  };

  return {
    state,
    isSaved,
    save,
    /** Loads, and loads again after each change. Returns a function that stops this and saves the open review. */
    watch: () => {
      const stop = keepLoading(progress, load, ['designReview']);
      return () => {
        stop();
        void save();
      };
    },
    nameSystem: (system: string) => {
      const { draft } = state.value;
      if (draft) set({ draft: { ...draft, system } });
    },
    answer: (question: string, text: string) => {
      const { draft } = state.value;
      if (draft) set({ draft: { ...draft, answers: { ...draft.answers, [question]: text } } });
    },
    begin: () => set({ draft: newDraft(), saved: null }),
    open: ({ review, system, answers }: DesignReviewRow) => {
      const draft = { review, system, answers };
      const isWritten = !journal
        .entries()
        .some(({ events }) => events.some((event) => event.kind === 'designReviewSaved' && event.review === review));
      set({ draft, saved: isWritten ? draft : null });
    },
    /** Returns to the list, unless the draft could not be saved. */
    close: async () => {
      if (await save()) set({ draft: null, saved: null });
    },
    remove: (review: string) => queue.write([{ kind: 'designReviewDeleted', review }]),
    retry: async () => {
      await queue.flush();
      await load();
    },
  };
}
