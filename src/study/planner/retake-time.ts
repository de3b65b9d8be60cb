/** Says when Today will ask for a failed check again, for the screens that report the failure. */
import type { ModuleSummary } from '#content/compiled.ts';
import { findPendingCheckStep } from '#study/progress/course/next-step.ts';
import { dayStartMs } from '#study/scheduling/study-day.ts';
import type { DayOverview } from './day-overview.ts';
import { COURSE_DAYS_BEFORE_RETAKE, findOnlyFailureDay } from './retake.ts';
import { buildDayPlan } from './tasks.ts';

export type RetakeTime = 'afterReading' | 'tomorrow' | 'afterTwoDays' | 'afterOtherSteps';

/** For a module that isn't passed, and whose check was failed today. */
export function findRetakeTime(module: ModuleSummary, day: DayOverview): RetakeTime {
  if (module.sections.some(({ id }) => !day.rows.known.has(id))) return 'afterReading';
  if (isAskedTomorrow(module, day)) return 'tomorrow';
  return hasEarlyRetake(module, day) ? 'afterTwoDays' : 'afterOtherSteps';
}

function isAskedTomorrow({ id }: ModuleSummary, { rows, today }: DayOverview): boolean {
  const now = { at: dayStartMs(today + 1, rows.offset), offset: rows.offset };
  return buildDayPlan({ ...rows, standing: rows, cards: null, hasOwnCards: false, now })
    .open.flatMap((task) => (task.kind === 'course' ? [task.step, ...task.moreSteps] : []))
    .some((step) => step.kind === 'check' && step.module.id === id);
}

/** It needs enough other steps to fill the days before it, and another module's deadline would take its place. */
function hasEarlyRetake(module: ModuleSummary, { modules, rows, today, plan: { deadline } }: DayOverview): boolean {
  const now = { at: dayStartMs(today, rows.offset), offset: rows.offset };
  if (findOnlyFailureDay(module, rows, now) === undefined) return false;
  if (deadline?.module && deadline.steps.length > 0) return false;
  const others = modules.filter(({ id }) => id !== module.id);
  const sections = others.flatMap((other) => other.sections).filter(({ id }) => !rows.known.has(id));
  const checks = others.filter((other) => findPendingCheckStep(other, rows));
  return sections.length + checks.length > COURSE_DAYS_BEFORE_RETAKE * Math.max(1, deadline?.perDay ?? 1);
}
