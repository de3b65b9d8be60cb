/** The names of the steps of the course and of the day's tasks, on Today and at the endings. */
import { CHECK_ITEMS } from '#study/assessment/check-size.ts';
import { capitalized } from '#base/capitalise.ts';
import { counted } from '#base/plural.ts';
import { FEW_CARDS, type OpenTask, type ReviewTask } from '#study/planner/tasks.ts';
import { pathOfStep, type CourseStep } from '#study/progress/course/next-step.ts';
import { type Standing, lastResult } from '#study/progress/course/standing.ts';

export interface Way {
  readonly label: string;
  readonly path: string;
}

export const FIVE_CARDS: Way = { label: 'Just five cards', path: `/review/#${FEW_CARDS}` };

/** Goes on past what the day asks for. */
export const STUDY_MORE: Way = { label: 'Study more', path: '/review/#more' };

/** "a section", "2 sections", "a check" */
export const stepCounts = (steps: readonly Pick<CourseStep, 'kind'>[]): readonly string[] =>
  (['section', 'check'] as const).flatMap((kind) => {
    const count = steps.filter((step) => step.kind === kind).length;
    if (count === 0) return [];
    return count === 1 ? `a ${kind}` : counted(count, kind);
  });

interface StepWords extends Way {
  readonly title: string;
  readonly note: string;
}

export function stepWords(step: CourseStep, standing: Standing): StepWords {
  const { id, sections } = step.module;
  const path = pathOfStep(step);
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
  const last = lastResult(id, standing);
  const label = 'Start check';
  if (last) return { title: `Try check ${id} again`, note: `Last time ${last.right} of ${last.of}`, label, path };
  return { title: `Take check ${id}`, note: `${CHECK_ITEMS} questions`, label, path };
}

/** A check's step only leaves out the open attempt if that has too many wrong answers to pass. */
export const hasLostAttempt = (step: CourseStep, { open }: Standing): boolean =>
  step.kind === 'check' && !step.open && open.has(step.module.id);

/** "12 cards", or "up to 45 cards" if the time limit may stop the review before the last one. */
export const formatReviewSize = ({ cards, retries, canRunOut }: ReviewTask): string =>
  (canRunOut ? 'up to ' : '') + counted(cards + retries, 'card');

export function taskWords(task: OpenTask, standing: Standing): StepWords {
  if (task.kind === 'course') {
    const words = stepWords(task.step, standing);
    const more = task.moreSteps.length;
    return more > 0 ? { ...words, note: `${words.note}, then ${more} more` } : words;
  }
  const cards = formatReviewSize(task);
  const way = { label: `Review ${cards}`, path: task.isPart ? `/review/#${task.cards}` : '/review/' };
  return {
    title: 'Today’s review',
    note: capitalized(cards),
    ...(task.isPart && task.cards === FEW_CARDS ? FIVE_CARDS : way),
  };
}
