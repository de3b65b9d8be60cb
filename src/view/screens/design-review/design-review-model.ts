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
  /**
   * All reviews, the newest first, including those that are still in the journal. `null` until the log has been read.
   */
  readonly reviews: readonly WritingRow[] | null;
  /** The review that is open, as it was when it was opened, or `null` while the list is shown. */
  readonly opened: WritingRow | null;
  readonly error: StorageError | null;
}

export type DesignReviewModel = ReturnType<typeof createDesignReviewModel>;

/** The list of the learner's reviews. Each is a writing with the field `system` and a field for each question. */
export function createDesignReviewModel(services: Services, exampleIds: readonly string[]) {
  const { progress, journal, navigation } = services;
  const { state, set } = createModelState<DesignReviewState>({ reviews: null, opened: null, error: null });
  const queue = createWriteQueue(services, (error) => set({ error }));
  const newReview = () => createEmptyWriting(createVersionId(services));

  /** Worked examples are shown with the list, so a link to one doesn't open a review. */
  const namesExample = (): boolean => exampleIds.includes(navigation.currentUrl().fragment);
  const namedKey = (): string | null =>
    namesExample() ? null : new URLSearchParams(navigation.currentUrl().query).get('review');

  /** Reads the reviews from the log. At first, this opens the one that the address names, or a new one if there are none. */
  const load = async () => {
    await queue.leftoversWritten;
    const rows = await progress.rows('designReview');
    if (!rows.ok) {
      set({
        reviews: state.value.reviews ?? [],
        opened: namesExample() ? null : (state.value.opened ?? newReview()),
        error: rows.error,
      });
      return;
    }
    const kept = [...applyJournalEdits('designReview', rows.value, journal.entries()).values()]
      .filter(hasWritingContent)
      .sort((one, other) => other.changedAt - one.changedAt);
    const isFirst = state.value.reviews === null;
    set({ reviews: kept });
    const opened = kept.length === 0 ? newReview() : kept.find(({ key }) => key === namedKey());
    if (isFirst && opened && !namesExample()) show(opened);
  };

  const show = (opened: WritingRow): void => {
    set({ opened });
    navigation.rewriteUrl({ query: designReviewQuery(opened.key) });
  };

  /** A review has its own entry in the history, so that Back leads to the list. */
  const open = (opened: WritingRow): void => {
    set({ opened });
    navigation.go(`/questions/review/${designReviewQuery(opened.key)}`);
  };

  return {
    state,
    watch: () => loadAndWatch(progress, load, ['designReview']),
    begin: () => open(newReview()),
    open,
    /** An example that's opened while the reviews are still loading must not be replaced by a review. */
    stayOnExample: (id: string): void => {
      if (state.value.reviews === null) navigation.rewriteUrl({ fragment: id });
    },
    followAddress: (): void => {
      const { reviews, opened } = state.value;
      if (opened?.key !== namedKey()) set({ opened: reviews?.find(({ key }) => key === namedKey()) ?? null });
    },
    remove: (review: WritingRow) =>
      queue.write(buildTextsWrittenEvents('designReview', [buildDeleteEdit(review)], createVersionId(services))),
    retry: async () => {
      await queue.flush();
      await load();
    },
  };
}
