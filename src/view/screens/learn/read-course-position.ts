import { ok } from '#base/result.ts';
import { buildDayOverview } from '#study/planner/day-overview.ts';
import type { Services } from '#device/services/services.ts';
import { readStudyRows } from '#device/services/study/read-collection.ts';

/** Reads the learner's standing and the next step in the day's plan, without waiting for the deck. */
export async function readCoursePosition(services: Services) {
  const result = await readStudyRows(services);
  if (!result.ok) return result;
  const rows = result.value;
  const { plan } = buildDayOverview({
    modules: rows.modules,
    rows,
    deck: null,
    puzzleIndex: null,
    now: services.clock.now(),
  });
  return ok({ standing: rows, nextStep: plan.step });
}
