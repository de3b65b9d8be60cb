/** Words the first thing in the day's plan as Progress's suggestion, so that the two never disagree. */
import { counted } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Day } from '#study/planner/day-overview.ts';
import type { Redo } from '#study/planner/redo.ts';
import { minutesForStep, type ReviewTask } from '#study/planner/tasks.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { describeRedo } from '#view/features/day/redo-offer.ts';
import { stepWords, taskWords, type Way } from '#view/features/day/task-labels.ts';

export interface Suggestion extends Way {
  readonly title: string;
  readonly note: string;
  /** Set for fading concepts. */
  readonly isWarning?: true;
  /** The module of a section to redo, which isn't part of the plan. */
  readonly redoIn?: ModuleSummary;
  readonly step?: CourseStep;
}

export function suggestionOf({ plan, rows, offers: [offer] }: Day, fading: number): Suggestion | null {
  const [task] = plan.open;
  if (offer?.kind === 'redo') return suggestRedo(offer);
  if (task?.kind !== 'review') return plan.step && stepSuggestion(plan.step, rows);
  if (fading === 0) return reviewSuggestion(task, rows);
  const title = `${counted(fading, 'concept is', 'concepts are')} fading`;
  const note = `A few reviews will bring ${fading === 1 ? 'it' : 'them'} back.`;
  return { ...reviewSuggestion(task, rows), title, note, isWarning: true };
}

export function stepSuggestion(step: CourseStep, standing: Standing): Suggestion {
  const words = stepWords(step, standing);
  return { ...words, note: `${words.note} · ${minutesForStep(step)} min`, step };
}

function reviewSuggestion(task: ReviewTask, standing: Standing): Suggestion {
  const words = taskWords(task, standing);
  const label =
    task.isPart && task.isWelcome ? `Start with ${counted(task.cards + task.retries, 'card')}` : words.label;
  return { ...words, label, note: `About ${counted(task.minutes, 'minute')}` };
}

function suggestRedo(redo: Redo): Suggestion {
  const { reason, ...way } = describeRedo(redo);
  return { ...way, note: reason, redoIn: redo.module };
}
