import type { Result } from '#base/result.ts';
import { buildDeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { createEmptyWriting, hasWritingContent, type WritingRow } from '#study/progress/writing/writing.ts';
import { designReviewQuery } from '#study/progress/writing/design-review-fields.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { applyJournalEdits } from '#view/features/writing/writing-model.ts';

interface DesignReviewState {
  /**
   * The reviews, most recently edited first, including edits that are still in the journal and not yet in the log.
   * `null` until the first load has finished.
   */
  readonly reviews: readonly WritingRow[] | null;
  /** A snapshot of the open review, taken when it was opened. `null` if no review is open. */
  readonly openReview: WritingRow | null;
  readonly error: StorageError | null;
}

export type DesignReviewModel = ReturnType<typeof createDesignReviewModel>;

/**
 * Manages the list of the learner's design reviews, and which one is open. Each review is stored as a writing (text
 * that the learner types). Its fields include `system`, for the system's name, and one answer per question.
 */
export function createDesignReviewModel(services: Services, exampleIds: readonly string[]) {
  const { progress, journal, navigation } = services;
  const { state, set } = createModelState<DesignReviewState>({ reviews: null, openReview: null, error: null });
  const queue = createWriteQueue(services, (error) => set({ error }));
  const createEmptyReview = () => createEmptyWriting(createVersionId(services));

  /** Whether the URL links to a worked example. Examples are shown with the list, so such a link opens no review. */
  const isExampleLinked = (): boolean => exampleIds.includes(navigation.currentUrl().fragment);
  const getLinkedReviewKey = (): string | null =>
    isExampleLinked() ? null : new URLSearchParams(navigation.currentUrl().query).get('review');

  /**
   * Shows the reviews from the log. Unless the URL links to an example, the first load also opens the linked review, or
   * a new review if the learner has none.
   */
  const show = (rows: Result<readonly WritingRow[], StorageError>): void => {
    if (!rows.ok) {
      // Keep what's on screen. If no review is open, start a new one, unless the URL links to an example.
      set({
        reviews: state.value.reviews ?? [],
        openReview: isExampleLinked() ? null : (state.value.openReview ?? createEmptyReview()),
        error: rows.error,
      });
      return;
    }
    const reviews = [...applyJournalEdits('designReview', rows.value, journal.entries()).values()]
      .filter(hasWritingContent)
      .sort((a, b) => b.changedAt - a.changedAt);
    const isFirstLoad = state.value.reviews === null;
    set({ reviews });
    const reviewToOpen =
      reviews.length === 0 ? createEmptyReview() : reviews.find(({ key }) => key === getLinkedReviewKey());
    if (isFirstLoad && reviewToOpen && !isExampleLinked()) openInPlace(reviewToOpen);
  };
  const read = () => queue.leftoversWritten.then(() => progress.rows('designReview'));
  const reader = createProgressReader(progress, { kinds: ['designReview'], read, show });

  /** Opens a review without adding a history entry. */
  const openInPlace = (review: WritingRow): void => {
    set({ openReview: review });
    navigation.rewriteUrl({ query: designReviewQuery(review.key) });
  };

  /** Opens a review in a new history entry, so that Back returns to the list. */
  const open = (review: WritingRow): void => {
    set({ openReview: review });
    navigation.go(`/questions/review/${designReviewQuery(review.key)}`);
  };

  return {
    state,
    watch: reader.watch,
    startNewReview: () => open(createEmptyReview()),
    open,
    /**
     * If the learner opens an example while the reviews are loading, puts its ID in the URL. That stops `show` from
     * opening a review in its place.
     */
    stayOnExample: (id: string): void => {
      if (state.value.reviews === null) navigation.rewriteUrl({ fragment: id });
    },
    /** Shows the review that the URL links to, or the list if there's no such review. */
    syncFromUrl: (): void => {
      const { reviews, openReview } = state.value;
      if (openReview?.key !== getLinkedReviewKey()) {
        set({ openReview: reviews?.find(({ key }) => key === getLinkedReviewKey()) ?? null });
      }
    },
    /** Deletes the review, and resolves to whether the deletion was saved. */
    remove: (review: WritingRow) =>
      queue.write(buildTextsWrittenEvents('designReview', [buildDeleteEdit(review)], createVersionId(services))),
    retry: async () => {
      await queue.flush();
      await reader.reload();
    },
  };
}
