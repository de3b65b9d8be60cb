import { ok, type Result } from '#base/result.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { emptyStanding, type Standing } from '#study/progress/course/standing.ts';

/** The progress shown on the Practise tiles. */
export interface PractiseState {
  /** `null` while it's loading, or if the deck isn't on this device. */
  readonly collection: Collection | null;
  readonly standing: Standing;
  readonly puzzles: readonly PuzzleRow[];
  readonly designReviewCount: number;
}

/** What a new learner sees. It's also shown until the log has been read. */
export const emptyPractiseState: PractiseState = {
  collection: null,
  standing: emptyStanding,
  puzzles: [],
  designReviewCount: 0,
};

export async function readPractiseState(services: Services): Promise<Result<PractiseState, StorageError>> {
  const [collection, standing, puzzles, reviews] = await Promise.all([
    readCollection(services).catch(nullIfUnavailable),
    readStanding(services),
    services.progress.rows('puzzle'),
    services.progress.rows('designReview'),
  ]);
  if (collection?.ok === false) return collection;
  if (!standing.ok) return standing;
  if (!puzzles.ok) return puzzles;
  if (!reviews.ok) return reviews;
  return ok({
    collection: collection?.value ?? null,
    standing: standing.value,
    puzzles: puzzles.value,
    designReviewCount: reviews.value.filter(hasWritingContent).length,
  });
}
