import type { Collection } from '#study/planner/collection.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { useProgress } from '#view/features/page/use-progress.ts';

/**
 * Returns the learner's cards and schedules as of today, kept up to date, for screens that say when something comes
 * back. It's `null` while loading, or if the log or the deck can't be read, and the screen then shouldn't promise a
 * date.
 */
export const useCollection = (): Collection | null => useProgress(readCollection).value ?? null;
