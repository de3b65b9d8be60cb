import { deletionOf, textsWritten } from '#progress/writing-edits.ts';
import { blankWriting, isPresent, type WritingRow } from '#progress/writing.ts';
import { newVersion } from '#services/study/new-version.ts';
import type { StorageFault } from '#services/study/progress-service.ts';
import type { Services } from '#services/services.ts';
import { createWriteQueue } from '#features/saving/write-queue.ts';
import { keepLoading, stateOf } from '#features/page/screen-model.ts';
import { withUnwritten } from '#features/writing/writing-model.ts';

interface DesignReviewState {
  /**
   * All reviews, the newest first, including those that are still in the journal. `null` until the log has been read.
   */
  readonly kept: readonly WritingRow[] | null;
  /** The review that is open, as it was when it was opened, or `null` while the list is shown. */
  readonly opened: WritingRow | null;
  readonly fault: StorageFault | null;
}

export type DesignReviewModel = ReturnType<typeof createDesignReviewModel>;

export const systemName = (system: string): string => system.trim() || 'A system without a name';

/** The list of the learner's reviews. Each is a writing with the field `system` and a field for each question. */
export function createDesignReviewModel(services: Services) {
  const { progress, journal } = services;
  const { state, set } = stateOf<DesignReviewState>({ kept: null, opened: null, fault: null });
  const queue = createWriteQueue(services, (fault) => set({ fault }));
  const newReview = () => blankWriting(newVersion(services));

  /** Reads the reviews from the log. If there are none when the screen opens, this starts a new one. */
  const load = async () => {
    await queue.leftoversWritten;
    const rows = await progress.rows('designReview');
    if (!rows.ok) {
      set({ kept: state.value.kept ?? [], opened: state.value.opened ?? newReview(), fault: rows.fault });
      return;
    }
    const kept = [...withUnwritten('designReview', rows.value, journal.entries()).values()]
      .filter(isPresent)
      .sort((one, other) => other.changedAt - one.changedAt);
    const isFirst = state.value.kept === null && kept.length === 0;
    set({ kept, ...(isFirst && { opened: newReview() }) });
  };

  return {
    state,
    watch: () => keepLoading(progress, load, ['designReview']),
    begin: () => set({ opened: newReview() }),
    open: (opened: WritingRow) => set({ opened }),
    close: () => set({ opened: null }),
    remove: (review: WritingRow) =>
      queue.write(textsWritten('designReview', [deletionOf(review)], newVersion(services))),
    retry: async () => {
      await queue.flush();
      await load();
    },
  };
}
