import type { CheckRow } from '#progress/rows.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import type { Services } from '#services/services.ts';
import { todaysQueue, type TodaysQueue } from '#services/study/todays-queue.ts';
import { keepLoading, stateOf } from '#features/page/screen-model.ts';

/** Each part is `null` for as long as it is not known. The page works without it. */
interface PractiseState {
  readonly queue: TodaysQueue | null;
  /** The attempts at all checks, newest first. */
  readonly attempts: readonly CheckRow[] | null;
}

export function createPractiseModel(services: Services) {
  const { state, set } = stateOf<PractiseState>({ queue: null, attempts: null });
  const load = async () => {
    const [queue, attempts] = await Promise.all([
      todaysQueue(services).catch(nullIfUnavailable),
      services.progress.rows('check'),
    ]);
    set({
      queue: queue?.ok ? queue.value : null,
      attempts: attempts.ok ? attempts.value.toSorted((one, other) => other.startedAt - one.startedAt) : null,
    });
  };
  return { state, watch: () => keepLoading(services.progress, load) };
}
