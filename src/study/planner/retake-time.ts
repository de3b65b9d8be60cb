/** Works out when Today will next require a failed check, for the screens that report the failure. */
import type { ModuleSummary } from '#content/compiled.ts';
import { findPendingCheckStep } from '#study/progress/course/next-step.ts';
import { dayStartMs } from '#study/scheduling/study-day.ts';
import type { DayOverview } from './day-overview.ts';
import { COURSE_DAYS_BEFORE_RETAKE, findOnlyFailureDay } from './retake.ts';
import { buildDayPlan } from './tasks.ts';

/**
 * `afterReading` means once the module's unread sections are done, `afterTwoDays` means after
 * `COURSE_DAYS_BEFORE_RETAKE` course days, and `afterOtherSteps` means after the other remaining steps.
 */
export type RetakeTime = 'afterReading' | 'tomorrow' | 'afterTwoDays' | 'afterOtherSteps';

/** Assumes that the module hasn't been passed, and that its check was failed today. */
export function findRetakeTime(module: ModuleSummary, overview: DayOverview): RetakeTime {
  if (module.sections.some(({ id }) => !overview.rows.known.has(id))) return 'afterReading';
  if (isRequiredTomorrow(module, overview)) return 'tomorrow';
  return hasEarlyRetake(module, overview) ? 'afterTwoDays' : 'afterOtherSteps';
}

/** Whether tomorrow's plan includes the module's check, assuming that the learner does nothing more today. */
function isRequiredTomorrow({ id }: ModuleSummary, { rows, today }: DayOverview): boolean {
  const now = { at: dayStartMs(today + 1, rows.offset), offset: rows.offset };
  return buildDayPlan({ ...rows, standing: rows, cards: null, hasOwnCards: false, now })
    .open.flatMap((task) => (task.kind === 'course' ? [task.step, ...task.moreSteps] : []))
    .some((step) => step.kind === 'check' && step.module.id === id);
}

/**
 * Whether `findEarlyRetake` will bring the check back. There have to be enough other steps to fill the days until then,
 * and a deadline for a single module takes precedence.
 */
function hasEarlyRetake(module: ModuleSummary, { modules, rows, today, plan: { deadline } }: DayOverview): boolean {
  const now = { at: dayStartMs(today, rows.offset), offset: rows.offset };
  if (findOnlyFailureDay(module, rows, now) === undefined) return false;
  if (deadline?.module && deadline.steps.length > 0) return false;
  const otherModules = modules.filter(({ id }) => id !== module.id);
  const remainingSections = otherModules
    .flatMap((otherModule) => otherModule.sections)
    .filter(({ id }) => !rows.known.has(id));
  const modulesWithPendingCheck = otherModules.filter((otherModule) => findPendingCheckStep(otherModule, rows));
  // Each course day takes one step, or the deadline's daily share if that's more.
  return (
    remainingSections.length + modulesWithPendingCheck.length >
    COURSE_DAYS_BEFORE_RETAKE * Math.max(1, deadline?.perDay ?? 1)
  );
}
