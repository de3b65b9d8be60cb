/** Turns the first item in today's plan into the Progress tab's suggestion, so that the two never disagree. */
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
  /** Set if the suggestion warns about fading concepts. */
  readonly isWarning?: true;
  /** The module of a section to redo, which isn't part of the plan. */
  readonly redoModule?: ModuleSummary;
  readonly step?: CourseStep;
}

export function getDaySuggestion({ plan, rows, offers: [offer] }: DayOverview, fadingCount: number): Suggestion | null {
  const [task] = plan.open;
  if (offer?.kind === 'redo') return suggestRedo(offer);
  if (task?.kind !== 'review') return plan.step && suggestCourseStep(plan.step, rows);
  if (fadingCount === 0) return suggestReview(task, rows);
  const title = `${formatCount(fadingCount, 'concept is', 'concepts are')} fading`;
  const note = `A few reviews will bring ${fadingCount === 1 ? 'it' : 'them'} back.`;
  return { ...suggestReview(task, rows), title, note, isWarning: true };
}

export function suggestCourseStep(step: CourseStep, standing: Standing): Suggestion {
  const labels = describeCourseStep(step, standing);
  return { ...labels, note: `${labels.note} · ${estimateStepMinutes(step)} min`, step };
}

function suggestReview(task: ReviewTask, standing: Standing): Suggestion {
  const labels = describeTask(task, standing);
  const label =
    task.isPart && task.isWelcome ? `Start with ${formatCount(task.cards + task.retries, 'card')}` : labels.label;
  return { ...labels, label, note: `About ${formatCount(task.minutes, 'minute')}` };
}

function suggestRedo(redo: RedoSuggestion): Suggestion {
  const { reason, ...link } = describeRedo(redo);
  return { ...link, note: reason, redoModule: redo.module };
}
