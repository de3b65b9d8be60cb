/** What Today and Settings say about a deadline. It's all counted, and nothing is forecast. */
import { counted } from '#base/plural.ts';
import { listed } from '#base/format-list.ts';
import { dayWords } from '#view/features/formatting/format-date.ts';
import type { Deadline } from '#study/planner/deadline.ts';

export function formatStepsLeft({ module, steps, stepsAhead, perDay, nextDay }: Deadline): string {
  if (steps.length === 0) return module ? 'You’ve finished the module.' : 'You’ve passed every check.';
  const counts = (['section', 'check'] as const).flatMap((kind) => {
    const count = steps.filter((step) => step.kind === kind).length;
    return count > 0 ? counted(count, kind) : [];
  });
  const left = `${listed(counts)} left`;
  if (-stepsAhead >= steps.length) return `${left} for today.`;
  if (nextDay === null) return `${left}.`;
  if (stepsAhead >= 0 && perDay >= steps.length) return `${left} for ${dayWords(nextDay)}.`;
  return `${left}: about ${perDay} a day.`;
}

export const formatCardsLeft = (count: number): string =>
  count > 0 ? `${counted(count, 'card')} not started yet.` : 'You’ve started every card.';
