import {
  loadAndWatch,
  createLatestLoader,
  createModelState,
  useScreenModel,
} from '#view/features/page/screen-model.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import { readToday } from '#device/services/study/read-day.ts';

/**
 * Returns the day's overview, as Today would show it now. It's `undefined` while loading, and `null` if the log is
 * empty or can't be read.
 */
export const useDay = (): DayOverview | null | undefined => useScreenModel(createDayModel).state.value.day;

function createDayModel(services: Services) {
  const { state, set } = createModelState<{ readonly day?: DayOverview | null }>({});
  const load = createLatestLoader(async (isLatest) => {
    const track = await services.content.track().catch(nullIfUnavailable);
    const result = track && (await readToday(services, track.modules));
    if (isLatest()) set({ day: result?.ok ? result.value.getDayOverview(services.clock.now()) : null });
  });
  return { state, watch: () => loadAndWatch(services.progress, load) };
}
