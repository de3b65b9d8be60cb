/** The names of the steps of the course and of the day's tasks, on Today and at the endings. */
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { capitalise } from '#base/capitalise.ts';
import { formatCount } from '#base/plural.ts';
import { SHORT_DAY_CARDS, type OpenTask, type ReviewTask } from '#study/planner/tasks.ts';
import { getCourseStepPath, type CourseStep } from '#study/progress/course/next-step.ts';
import { type Standing, findLastCheckResult } from '#study/progress/course/standing.ts';

export interface ActionLink {
  readonly label: string;
  readonly path: string;
}

export const FIVE_CARDS_LINK: ActionLink = { label: 'Just five cards', path: `/review/#${SHORT_DAY_CARDS}` };

/** Goes on past what the day asks for. */
export const STUDY_MORE_LINK: ActionLink = { label: 'Study more', path: '/review/#more' };

/** "a section", "2 sections", "a check" */
export const formatStepCounts = (steps: readonly Pick<CourseStep, 'kind'>[]): readonly string[] =>
  (['section', 'check'] as const).flatMap((kind) => {
    const count = steps.filter((step) => step.kind === kind).length;
    if (count === 0) return [];
    return count === 1 ? `a ${kind}` : formatCount(count, kind);
  });

interface StepWords extends ActionLink {
  readonly title: string;
  readonly note: string;
}

export function describeCourseStep(step: CourseStep, standing: Standing): StepWords {
  const { id, sections } = step.module;
  const path = getCourseStepPath(step);
  if (step.kind === 'section') {
    const { section, number, at } = step;
    const { title, steps, isClosing } = section;
    if (at !== null) {
      // An article's parts are its headings, which follow the opening question.
      const place = section.isText ? `Part ${at || 1} of ${steps - 1}` : `Step ${at + 1} of ${steps}`;
      return { title, note: at < steps ? place : 'Wrap-up', label: 'Continue', path };
    }
    const note = number === null ? 'Go deeper' : `${id} · Section ${number} of ${sections.length}`;
    return { title, note: isClosing ? 'Final section' : note, label: 'Start section', path };
  }
  if (step.open) {
    const note = `${step.open.answers.length} of ${step.open.items.length} answered`;
    return { title: `Finish check ${id}`, note, label: 'Continue', path: `${path}#continue` };
  }
  if (hasLostAttempt(step, standing)) {
    return {
      title: `Restart check ${id}`,
      note: 'Your open attempt can no longer be passed',
      label: 'New attempt',
      path,
    };
  }
  const last = findLastCheckResult(id, standing);
  const label = 'Start check';
  if (last) return { title: `Try check ${id} again`, note: `Last time ${last.right} of ${last.of}`, label, path };
  return { title: `Take check ${id}`, note: `${ITEMS_PER_CHECK} questions`, label, path };
}

/** A check's step only leaves out the open attempt if that has too many wrong answers to pass. */
export const hasLostAttempt = (step: CourseStep, { open }: Standing): boolean =>
  step.kind === 'check' && !step.open && open.has(step.module.id);

/** "12 cards", or "up to 45 cards" if the time limit may stop the review before the last one. */
export const formatReviewSize = ({ cards, retries, canRunOut }: ReviewTask): string =>
  (canRunOut ? 'up to ' : '') + formatCount(cards + retries, 'card');

export function describeTask(task: OpenTask, standing: Standing): StepWords {
  if (task.kind === 'course') {
    const words = describeCourseStep(task.step, standing);
    const more = task.moreSteps.length;
    return more > 0 ? { ...words, note: `${words.note}, then ${more} more` } : words;
  }
  const cards = formatReviewSize(task);
  const way = { label: `Review ${cards}`, path: task.isPart ? `/review/#${task.cards}` : '/review/' };
  return {
    title: 'Today’s review',
    note: capitalise(cards),
    ...(task.isPart && task.cards === SHORT_DAY_CARDS ? FIVE_CARDS_LINK : way),
  };
}
