/** Picks the one thing that Progress suggests. It reads the day's plan, and never changes it. */
import { PASS_RIGHT } from '#assessment/check-result.ts';
import { counted } from '#base/counted.ts';
import type { ConceptLevels } from '#progress/memory/concept-level.ts';
import { minutesForStep, type ReviewTask } from '#progress/planning/day-plan.ts';
import { stepInModule, type CourseStep } from '#progress/planning/next-step.ts';
import type { Standing } from '#progress/course/standing.ts';
import type { Day } from '#services/study/read-day.ts';
import { stepWords, taskWords, type Way } from '#features/day/step-words.ts';

export interface Suggestion extends Way {
  readonly title: string;
  readonly note: string;
  /** Set for fading concepts and for a failed check. */
  readonly isWarning?: true;
  readonly step?: CourseStep;
}

export function suggestionOf(day: Day, levels: ConceptLevels | null): Suggestion | null {
  const { plan, rows } = day;
  const review = plan.open.find((task) => task.kind === 'review');
  const fading = [...(levels?.values() ?? [])].filter(({ isFading }) => isFading).length;
  if (review && fading > 0) {
    const title = `${counted(fading, 'concept is', 'concepts are')} fading`;
    const note = `A few reviews will bring ${fading === 1 ? 'it' : 'them'} back.`;
    return { ...reviewSuggestion(review, rows), title, note, isWarning: true };
  }
  const [failed] = failedChecks(day);
  if (failed) return failed;
  if (review && review === plan.open[0]) return reviewSuggestion(review, rows);
  return plan.step ? stepSuggestion(plan.step, rows) : null;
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

/** Someone who tried a check early is better served by the module's unread sections, so the check waits for those. */
const failedChecks = ({ modules, rows }: Day): readonly Suggestion[] =>
  modules.flatMap((module): readonly Suggestion[] => {
    const step = stepInModule(module, rows);
    const last = rows.checks.findLast((check) => check.module === module.id && check.result);
    if (step?.kind !== 'check' || !last?.result) return [];
    if (step.open) return [stepSuggestion(step, rows)];
    const { right, of } = last.result;
    const need = right < PASS_RIGHT ? `and you need ${PASS_RIGHT}` : 'but one objective had no correct answer';
    return [
      {
        title: `You haven’t passed check ${module.id} yet`,
        note: `You got ${right} of ${of} last time, ${need}.`,
        label: 'Revise and try again',
        path: `/check/${module.id}/#${last.attempt}`,
        isWarning: true,
        step,
      },
    ];
  });
