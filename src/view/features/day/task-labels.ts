/** The labels for course steps and the day's tasks, as shown on Today and on end screens. */
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { capitalise } from '#base/capitalise.ts';
import { formatCount } from '#base/plural.ts';
import type { OpenTask, ReviewTask } from '#study/planner/tasks.ts';
import { getCourseStepPath, type CourseStep } from '#study/progress/course/next-step.ts';
import { type Standing, findLastCheckResult } from '#study/progress/course/standing.ts';
import { formatOtherWork, formatWork } from './format-work.ts';
import { getPracticeView } from './practice-views.ts';

export interface ActionLink {
  readonly label: string;
  readonly path: string;
}

export const MINUTES_PATH = '/minutes/';

/** Continues reviewing beyond what today's plan asks for. */
export const STUDY_MORE_LINK: ActionLink = { label: 'Study more', path: '/review/#more' };

/** A step or task's `title`, a `note` to show below it, and the `label` and `path` of its button. */
interface StepDescription extends ActionLink {
  readonly title: string;
  readonly note: string;
}

/** Describes a section to start or continue, or a check to finish, restart, retake or take for the first time. */
export function describeCourseStep(step: CourseStep, standing: Standing): StepDescription {
  const { id: moduleId, sections } = step.module;
  const path = getCourseStepPath(step);
  if (step.kind === 'section') {
    const { section, number, at: stepIndex } = step;
    const { title, steps: stepCount, isClosing } = section;
    // `stepIndex` is the 0-based lesson step where the learner left off, or `null` if the section isn't in progress.
    if (stepIndex !== null) {
      // An article (`isText`) has a step for each heading. Index 0 is its opening question, which also shows as step 1.
      const position = section.isText
        ? `Step ${stepIndex || 1} of ${stepCount - 1}`
        : `Step ${stepIndex + 1} of ${stepCount}`;
      return { title, note: stepIndex < stepCount ? position : 'Wrap-up', label: 'Continue', path };
    }
    // Optional sections have no number.
    const note = number === null ? 'Go deeper' : `${moduleId} · Section ${number} of ${sections.length}`;
    return { title, note: isClosing ? 'Final section' : note, label: 'Start section', path };
  }
  if (step.openAttempt) {
    const note = `${step.openAttempt.answers.length} of ${step.openAttempt.items.length} answered`;
    return { title: `Finish check ${moduleId}`, note, label: 'Continue', path: `${path}#continue` };
  }
  if (hasLostAttempt(step, standing)) {
    return {
      title: `Restart check ${moduleId}`,
      note: 'Your open attempt can no longer be passed',
      label: 'New attempt',
      path,
    };
  }
  const lastResult = findLastCheckResult(moduleId, standing);
  const label = 'Start check';
  if (lastResult) {
    return {
      title: `Try check ${moduleId} again`,
      note: `Last time ${lastResult.right} of ${lastResult.of}`,
      label,
      path,
    };
  }
  return { title: `Take check ${moduleId}`, note: `${ITEMS_PER_CHECK} questions`, label, path };
}

/**
 * Whether the module's unfinished check attempt has too many wrong answers to pass. In that case, and no other, the
 * attempt is in the standing but not in `step.openAttempt`.
 */
export const hasLostAttempt = (step: CourseStep, { openAttempts }: Standing): boolean =>
  step.kind === 'check' && !step.openAttempt && openAttempts.has(step.module.id);

/** "12 cards", or "up to 45 cards" if the time limit may stop the review before the last one. */
export const formatReviewSize = ({ cards, retries, mayRunOutOfTime }: ReviewTask): string =>
  (mayRunOutOfTime ? 'up to ' : '') + formatCount(cards + retries, 'card');

export const formatConceptCount = (count: number): string => (count === 1 ? 'one concept' : `${count} concepts`);

/** Describes a task in Today's list: the review, a course step or practice. */
export function describeTask(task: OpenTask, standing: Standing): StepDescription {
  if (task.kind === 'course') {
    const { step, moreSteps } = task;
    const description = describeCourseStep(step, standing);
    // "Section 1 of 7" only counts one module, so a count of the day's sections beside it would look like a mistake.
    const hasTwoCounts =
      step.kind === 'section' && step.at === null && moreSteps.some(({ kind }) => kind === 'section');
    return hasTwoCounts
      ? { ...description, note: `Followed by ${formatWork(moreSteps)}` }
      : extendNote(description, formatOtherWork('then', moreSteps));
  }
  if (task.kind === 'practice') {
    return extendNote(
      getPracticeView(task.practice).describe(task.practice),
      formatOtherWork('then', task.morePractice),
    );
  }
  const title = 'Today’s review';
  const explanation = `explain ${formatConceptCount(task.prompts)}`;
  if (task.cards === 0) {
    return { title, note: capitalise(explanation), label: capitalise(explanation), path: '/review/#explain' };
  }
  const reviewSize = formatReviewSize(task);
  const note = capitalise(reviewSize) + (task.prompts > 0 ? ` · then ${explanation}` : '');
  return { title, note, label: `Review ${reviewSize}`, path: '/review/' };
}

const extendNote = (description: StepDescription, ending: string): StepDescription => ({
  ...description,
  note: description.note + ending,
});
