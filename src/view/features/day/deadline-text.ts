/**
 * The text about a deadline (the learner's "Ready by" date) on Today and in Settings. Every number is a count, never a
 * forecast.
 */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import type { Deadline } from '#study/planner/deadline.ts';

/** For example, "5 sections and 1 check left: about 2 a day." A step is a section or a check. */
export function formatStepsLeft({ module, steps, stepsAhead, perDay, nextDay }: Deadline): string {
  if (steps.length === 0) return module ? 'You’ve finished the module.' : 'You’ve passed every check.';
  const counts = (['section', 'check'] as const).flatMap((kind) => {
    const count = steps.filter((step) => step.kind === kind).length;
    return count > 0 ? formatCount(count, kind) : [];
  });
  const stepsLeft = `${formatList(counts)} left`;
  // `-stepsAhead` is the number of steps that today still requires.
  if (-stepsAhead >= steps.length) return `${stepsLeft} for today.`;
  // `nextDay` is the next day on which the learner plans to study, or `null` if there's none before the deadline.
  if (nextDay === null) return `${stepsLeft}.`;
  // Today's share is done, and the share for `nextDay` covers all the rest.
  if (stepsAhead >= 0 && perDay >= steps.length) return `${stepsLeft} for ${formatWeekdayAndDate(nextDay)}.`;
  return `${stepsLeft}: about ${perDay} a day.`;
}

export const formatCardsLeft = (count: number): string =>
  count > 0 ? `${formatCount(count, 'card')} not started yet.` : 'You’ve started every card.';
