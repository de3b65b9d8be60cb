/** Decides when a failed check can come back. `listCourseSteps` puts it after every other step. */
import type { ModuleSummary } from '#content/compiled.ts';
import { findLastFailure, type CourseStep } from '#study/progress/course/next-step.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Deadline } from './deadline.ts';

/** Whether the step is a check that was failed today. Today asks for each check at most once a day. */
export const isFailedToday = (step: CourseStep, standing: Standing, today: StudyDay): boolean =>
  findLastFailure(step, standing)?.day === today;

/**
 * Whether a check that was failed today is offered again at once, because it's the last day of a deadline that needs
 * it. Otherwise the retake waits a day, so that a review can go over the mistakes first.
 */
export const isRetakeUrgent = ({ id }: ModuleSummary, deadline: Deadline | null): boolean =>
  deadline?.nextDay === null && deadline.steps.some(({ module }) => module.id === id);
