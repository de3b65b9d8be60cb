import type { Collection } from '#study/planner/collection.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import { loadAndWatch, createLatestLoader, createModelState } from '#view/features/page/screen-model.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { emptyStanding, type Standing } from '#study/progress/course/standing.ts';

/** The progress shown on the Practise tiles. If the log can't be read, the page looks as it does for a new learner. */
export interface PractiseState {
  /** `null` while it's loading, or if it can't be read. */
  readonly collection: Collection | null;
  readonly standing: Standing;
  readonly puzzles: readonly PuzzleRow[];
  readonly designReviewCount: number;
}

export function createPractiseModel(services: Services) {
  const { progress } = services;
  const { state, set } = createModelState<PractiseState>({
    collection: null,
    standing: emptyStanding,
    puzzles: [],
    designReviewCount: 0,
  });
  const load = createLatestLoader(async (isLatest) => {
    const [collection, standing, puzzles, reviews] = await Promise.all([
      readCollection(services).catch(nullIfUnavailable),
      readStanding(services),
      progress.rows('puzzle'),
      progress.rows('designReview'),
    ]);
    if (!isLatest()) return;
    set({
      collection: collection?.ok ? collection.value : null,
      standing: standing.ok ? standing.value : emptyStanding,
      puzzles: puzzles.ok ? puzzles.value : [],
      designReviewCount: reviews.ok ? reviews.value.filter(hasWritingContent).length : 0,
    });
  });
  return { state, watch: () => loadAndWatch(progress, load) };
}
