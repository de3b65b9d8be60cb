/** What Today and Settings say about a deadline. It's all counted, and nothing is forecast. */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import type { Deadline } from '#study/planner/deadline.ts';

export function formatStepsLeft({ module, steps, stepsAhead, perDay, nextDay }: Deadline): string {
  if (steps.length === 0) return module ? 'You’ve finished the module.' : 'You’ve passed every check.';
  const counts = (['section', 'check'] as const).flatMap((kind) => {
    const count = steps.filter((step) => step.kind === kind).length;
    return count > 0 ? formatCount(count, kind) : [];
  });
  const left = `${formatList(counts)} left`;
  if (-stepsAhead >= steps.length) return `${left} for today.`;
  if (nextDay === null) return `${left}.`;
  if (stepsAhead >= 0 && perDay >= steps.length) return `${left} for ${formatWeekdayAndDate(nextDay)}.`;
  return `${left}: about ${perDay} a day.`;
}

export const formatCardsLeft = (count: number): string =>
  count > 0 ? `${formatCount(count, 'card')} not started yet.` : 'You’ve started every card.';
