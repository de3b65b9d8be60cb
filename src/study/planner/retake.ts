/** Decides whether a check can be offered on the day that it was failed. After that, it's one of the practice entries. */
import type { ModuleSummary } from '#content/compiled.ts';
import type { Attempt } from '#study/assessment/attempt.ts';
import { findLastFailure, type CourseStep } from '#study/progress/course/next-step.ts';
import { isAttemptListed, type Standing } from '#study/progress/course/standing.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Deadline } from './deadline.ts';

/** Whether the step is a check that was failed today. Today asks for each check at most once a day. */
export const isFailedToday = (step: CourseStep, standing: Standing, today: StudyDay): boolean =>
  findLastFailure(step, standing)?.day === today;

/**
 * Returns the attempt's module if this is the module's latest attempt, it finished today and the module still isn't
 * passed. Only such an attempt affects what Today's plan offers next.
 */
export function findModuleFailedToday(
  { attempt: attemptId }: Attempt,
  moduleId: string,
  { modules, rows, today }: Pick<Standing, 'modules'> & { readonly rows: Standing; readonly today: StudyDay },
): ModuleSummary | undefined {
  const latestAttempt = rows.checks.findLast((row) => row.module === moduleId && isAttemptListed(row));
  if (latestAttempt?.attempt !== attemptId || !latestAttempt.result || rows.passed.has(moduleId)) return undefined;
  return latestAttempt.day === today ? modules.find(({ id }) => id === moduleId) : undefined;
}

/**
 * Whether a check that was failed today is offered again at once, because it's the last day of a deadline that needs
 * it. Otherwise the retake waits a day, so that a review can go over the mistakes first.
 */
export const isRetakeUrgent = ({ id }: ModuleSummary, deadline: Deadline | null): boolean =>
  deadline?.nextDay === null && deadline.steps.some(({ module }) => module.id === id);
