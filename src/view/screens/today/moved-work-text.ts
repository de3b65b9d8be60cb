import { capitalise } from '#base/capitalise.ts';
import type { Collection } from '#study/planner/collection.ts';
import { getDayPlan, listMovedWork } from '#study/planner/day-plan.ts';
import { formatWork } from '#view/features/day/format-work.ts';

/** Names the work that a slow review has pushed out of today's list. Returns '' if there isn't any. */
export function describeMovedWork(collection: Collection): string {
  const moved = listMovedWork(collection);
  if (moved.length === 0) return '';
  const names = capitalise(formatWork(moved.map((work) => (work.kind === 'lesson' ? work.step : work))));
  const { open, isDayOff } = getDayPlan({ ...collection, today: collection.today + 1 });
  const when = !isDayOff && open.some(({ kind }) => kind !== 'review') ? 'tomorrow' : 'a later day';
  return `${names} ${moved.length === 1 ? 'has' : 'have'} moved to ${when}.`;
}
