/** Decides whether the course's next step is one of the day's tasks. */
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { listStepsFinishedOn } from '#study/progress/course/finished-steps.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Deadline, DeadlineRequest } from './deadline.ts';

export interface CourseTask {
  readonly kind: 'course';
  readonly step: CourseStep;
  /** Any further steps that a deadline requires today. */
  readonly moreSteps: readonly CourseStep[];
  readonly minutes: number;
}

export interface CourseDone {
  readonly kind: 'courseDone';
  readonly sections: number;
  readonly checks: number;
}

/** Used to estimate how long a check takes. */
const QUESTIONS_PER_MINUTE = 2;

/**
 * Whether the learner has finished a step today, or worked on one before. Other work today doesn't count, because
 * accepting an offer to start the course would then reopen a finished day.
 */
export function hasStartedCourse({ standing, days, now }: DeadlineRequest): boolean {
  const { sections, begun, openAttempts } = standing;
  const today = toStudyDay(now);
  const workDays = [
    ...days.filter((row) => row.sectionsRead + row.checksFinished > 0).map(({ day }) => day),
    ...sections.filter(({ section }) => begun.has(section)).map(({ firstDay = today }) => firstDay),
    ...Array.from(openAttempts.values(), ({ day }) => day),
  ];
  return workDays.some((day) => day < today) || listStepsFinishedOn(now, standing).length > 0;
}

/**
 * Returns the course's entry in the list of tasks, or `null` if no step is required and none was finished today.
 * `steps` are the ones that are left, in order.
 */
export function buildCourseTask(
  steps: readonly CourseStep[],
  { standing, now }: DeadlineRequest,
  deadline: Deadline | null,
): CourseTask | CourseDone | null {
  const finishedSteps = listStepsFinishedOn(now, standing);
  // The day requires one step, or the rest of the deadline's share if that's more.
  const stepsOwed = Math.max(0, 1 - finishedSteps.length, -(deadline?.stepsAhead ?? 0));
  const [step, ...moreSteps] = steps.slice(0, stepsOwed);
  if (!step) {
    const sections = finishedSteps.filter(({ kind }) => kind === 'section').length;
    return finishedSteps.length > 0 ? { kind: 'courseDone', sections, checks: finishedSteps.length - sections } : null;
  }
  const minutes = [step, ...moreSteps].reduce((sum, courseStep) => sum + estimateStepMinutes(courseStep), 0);
  return { kind: 'course', step, moreSteps, minutes };
}

/** Estimates the time needed to finish a step, in whole minutes. */
export function estimateStepMinutes(step: CourseStep): number {
  if (step.kind === 'check') {
    return Math.max(1, Math.ceil((ITEMS_PER_CHECK - (step.openAttempt?.answers.length ?? 0)) / QUESTIONS_PER_MINUTE));
  }
  const { minutes, steps: lessonStepCount } = step.section;
  // Subtract the part that's already done: `step.at` lesson steps. The cards at the end of the section count as one
  // more lesson step.
  return minutes - Math.floor((minutes * (step.at ?? 0)) / (lessonStepCount + 1));
}
