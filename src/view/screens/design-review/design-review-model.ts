import { buildDeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { createEmptyWriting, hasWritingContent, type WritingRow } from '#study/progress/writing/writing.ts';
import { designReviewQuery } from '#device/services/design-review/review-fields.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { loadAndWatch, createModelState } from '#view/features/page/screen-model.ts';
import { applyJournalEdits } from '#view/features/writing/writing-model.ts';

interface DesignReviewState {
  /** All reviews, newest first, including those that are still in the journal. `null` until the log has been read. */
  readonly reviews: readonly WritingRow[] | null;
  /** A snapshot of the open review, taken when it was opened. `null` while the list is shown. */
  readonly openReview: WritingRow | null;
  readonly error: StorageError | null;
}

export type DesignReviewModel = ReturnType<typeof createDesignReviewModel>;

/**
 * Manages the list of the learner's design reviews, and which one is open. Each review is a writing with a `system`
 * field and one field per question.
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
   * Reads the reviews from the log. The first load also opens the review that the URL links to, or a new review if the
   * learner has none.
   */
  const load = async () => {
    await queue.leftoversWritten;
    const rows = await progress.rows('designReview');
    if (!rows.ok) {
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
    watch: () => loadAndWatch(progress, load, ['designReview']),
    startNewReview: () => open(createEmptyReview()),
    open,
    /** Puts an example that's opened during loading in the URL, so that `load` doesn't replace it with a review. */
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
    remove: (review: WritingRow) =>
      queue.write(buildTextsWrittenEvents('designReview', [buildDeleteEdit(review)], createVersionId(services))),
    retry: async () => {
      await queue.flush();
      await load();
    },
  };
}
