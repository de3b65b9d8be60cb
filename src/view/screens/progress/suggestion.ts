/** Words the first thing in the day's plan as Progress's suggestion, so that the two never disagree. */
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { RedoSuggestion } from '#study/planner/redo.ts';
import { estimateStepMinutes, type ReviewTask } from '#study/planner/tasks.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { describeRedo } from '#view/features/day/redo-offer.ts';
import { describeCourseStep, describeTask, type ActionLink } from '#view/features/day/task-labels.ts';

export interface Suggestion extends ActionLink {
  readonly title: string;
  readonly note: string;
  /** Set for fading concepts. */
  readonly isWarning?: true;
  /** The module of a section to redo, which isn't part of the plan. */
  readonly redoModule?: ModuleSummary;
  readonly step?: CourseStep;
}

export function getDaySuggestion({ plan, rows, offers: [offer] }: DayOverview, fading: number): Suggestion | null {
  const [task] = plan.open;
  if (offer?.kind === 'redo') return suggestRedo(offer);
  if (task?.kind !== 'review') return plan.step && suggestCourseStep(plan.step, rows);
  if (fading === 0) return reviewSuggestion(task, rows);
  const title = `${formatCount(fading, 'concept is', 'concepts are')} fading`;
  const note = `A few reviews will bring ${fading === 1 ? 'it' : 'them'} back.`;
  return { ...reviewSuggestion(task, rows), title, note, isWarning: true };
}

export function suggestCourseStep(step: CourseStep, standing: Standing): Suggestion {
  const words = describeCourseStep(step, standing);
  return { ...words, note: `${words.note} · ${estimateStepMinutes(step)} min`, step };
}

function reviewSuggestion(task: ReviewTask, standing: Standing): Suggestion {
  const words = describeTask(task, standing);
  const label =
    task.isPart && task.isWelcome ? `Start with ${formatCount(task.cards + task.retries, 'card')}` : words.label;
  return { ...words, label, note: `About ${formatCount(task.minutes, 'minute')}` };
}

function suggestRedo(redo: RedoSuggestion): Suggestion {
  const { reason, ...way } = describeRedo(redo);
  return { ...way, note: reason, redoModule: redo.module };
}
