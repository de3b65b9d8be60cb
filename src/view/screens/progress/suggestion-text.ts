/** Puts the suggestion on Progress into words: a button, and the reason for it. */
import { formatCount } from '#base/plural.ts';
import { estimateStepMinutes } from '#study/planner/work.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { type PartSuggestion, type Suggestion, findWeakestConcept } from '#study/planner/suggestion.ts';
import type { OpenTask } from '#study/planner/tasks.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { type ConceptMastery, findPart, isRecheckDue } from '#study/progress/mastery/mastery.ts';
import { getNextDayAction } from '#view/features/day/next-action.tsx';
import { describeRedo } from '#view/features/day/redo-offer.ts';
import { type ActionLink, describeCourseStep } from '#view/features/day/task-labels.ts';
import { formatPartProgress, formatRecheckCause } from '#view/features/mastery/mastery-text.ts';
import { getPartAction } from '#view/features/mastery/part-action.ts';

export interface SuggestionText extends ActionLink {
  readonly minutes?: number | undefined;
  readonly reason: string;
}

export function describeSuggestion(
  suggestion: Suggestion,
  day: DayOverview,
  masteries: readonly ConceptMastery[],
): SuggestionText | undefined {
  switch (suggestion.kind) {
    case 'task':
      return describeOpenTask(suggestion.task, day, masteries);
    case 'redo':
      return describeRedo(suggestion);
    case 'part':
      return describePart(suggestion, day, masteries);
    case 'step':
      return describeStep(suggestion.step, day.rows);
  }
}

export function describeStep(step: CourseStep, standing: Standing): SuggestionText {
  const { title, path } = describeCourseStep(step, standing);
  const label = step.kind === 'section' ? `${step.at === null ? 'Read' : 'Continue'} “${title}”` : title;
  return { label, path, minutes: estimateStepMinutes(step), reason: 'It’s your next step in the course.' };
}

/** `task` must be the day's first open task. */
function describeOpenTask(task: OpenTask, day: DayOverview, masteries: readonly ConceptMastery[]): SuggestionText {
  if (task.kind === 'course') return describeStep(task.step, day.rows);
  const { label, path, minutes } = getNextDayAction(day);
  if (task.kind === 'review' && day.plan.isBackFromBreak) {
    return { label, path, minutes, reason: describeMemory(masteries) };
  }
  const practice = task.kind === 'practice' && 'concept' in task.practice ? task.practice : undefined;
  const mastery = masteries.find(({ concept }) => concept.id === practice?.concept.id);
  const part = mastery?.parts.find(({ kind }) => kind === practice?.kind);
  const reason =
    mastery && part ? explainPart({ kind: 'part', mastery, part }, day, masteries) : 'It’s next on Today’s list.';
  return { label, path, minutes, reason };
}

function describeMemory(masteries: readonly ConceptMastery[]): string {
  const parts = masteries.flatMap((mastery) => findPart(mastery, 'cards') ?? []);
  const sum = (key: 'rememberedCount' | 'seenCount'): number => parts.reduce((total, part) => total + part[key], 0);
  return sum('rememberedCount') > 0
    ? `You still remember ${sum('rememberedCount')} of the ${formatCount(sum('seenCount'), 'card')} you’ve seen.`
    : 'It will come back to you quickly.';
}

function describePart(
  suggestion: PartSuggestion,
  day: DayOverview,
  masteries: readonly ConceptMastery[],
): SuggestionText | undefined {
  const action = getPartAction(suggestion.mastery, suggestion.part, day.rows);
  return action && { ...action, reason: explainPart(suggestion, day, masteries) };
}

function explainPart(
  { mastery, part }: PartSuggestion,
  { today }: DayOverview,
  masteries: readonly ConceptMastery[],
): string {
  if (isRecheckDue(part)) return `${formatRecheckCause(mastery, today)}, so a recheck is due.`;
  if (part.kind === 'quiz' && part.result) {
    const lead = mastery === findWeakestConcept(masteries) ? 'It’s your weakest quiz:' : 'You got';
    return `${lead} ${formatPartProgress(part)}.`;
  }
  const isLastPart = mastery.parts.every((other) => other === part || (other.isDone && !isRecheckDue(other)));
  return `It’s the ${isLastPart ? 'last' : 'next'} part you need to master ${mastery.concept.name}.`;
}
