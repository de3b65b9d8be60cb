import type { ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { isAttemptListed } from '#study/progress/course/standing.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';

/** Only the latest attempt, on the day that it was failed, says what the plan does next. */
export function findModuleFailedToday(
  { attempt, module }: CheckRow,
  { modules, rows, today }: DayOverview,
): ModuleSummary | undefined {
  const latest = rows.checks.findLast((row) => row.module === module && isAttemptListed(row));
  if (latest?.attempt !== attempt || !latest.result || rows.passed.has(module)) return undefined;
  const isToday = toStudyDay({ at: latest.result.at, offset: rows.offset }) === today;
  return isToday ? modules.find(({ id }) => id === module) : undefined;
}
