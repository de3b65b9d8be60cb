import type { ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { isRetakeUrgent } from '#study/planner/retake.ts';

/**
 * Says when a failed check comes back. The result screen and Today both show this on the day of the failure, so that
 * they never give different advice.
 */
export function describeRetake(module: ModuleSummary, { plan, rows }: DayOverview): string {
  if (isRetakeUrgent(module, plan.deadline)) return 'You can retake it now to meet your deadline.';
  return module.sections.every(({ id }) => rows.known.has(id))
    ? 'The check returns to your plan within two study days.'
    : 'The check returns to your plan once you’ve done its sections.';
}
