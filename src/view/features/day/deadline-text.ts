/** The text about a deadline (the learner's "Ready by" date) on Today, on Progress and in Settings. */
import { formatCount } from '#base/plural.ts';
import { formatDate } from '#view/features/formatting/format-date.ts';
import type { Collection } from '#study/planner/collection.ts';
import { getDayPlan } from '#study/planner/day-plan.ts';
import { listStudyDays } from '#study/planner/days-off.ts';
import { type DeadlinePace, isBehind } from '#study/planner/pace.ts';

/** Says how many study days are left, and whether they're enough. It's empty without a deadline. */
export function formatDeadlineOutlook(collection: Collection): string {
  const { settings, today } = collection;
  const { deadline, open, isDayOff } = getDayPlan(collection);
  if (!deadline) return '';
  const name = deadline.module ? `module ${deadline.module.id} deadline` : 'deadline';
  const target = `your ${name} on ${formatDate(deadline.day, today)}`;
  if (deadline.nextDay === null) {
    return isDayOff ? `No study days are left before ${target}.` : `This is the last study day for ${target}.`;
  }
  const days = formatCount(
    listStudyDays(settings, open.length > 0 ? today : today + 1, deadline.day).length,
    'study day',
  );
  return isBehind(collection) ? `${days} until ${target}.` : `You’re on track for ${target}, with ${days} left.`;
}

/** Says what a deadline needs, or what the time covers. It's empty unless the learner is behind. */
export function describeShortfall(pace: DeadlinePace): string {
  if (pace.kind === 'needsMore') return `This date needs about ${pace.minutes} minutes a day.`;
  if (pace.kind !== 'outOfReach') return '';
  const { minutes, unit, count, of } = pace;
  if (count === of) return `Even ${minutes} minutes a day leaves no time to spare.`;
  const result =
    unit === 'step'
      ? `finish ${count} of the ${formatCount(of, 'section or check', 'sections and checks')} left`
      : `master ${count} of the ${formatCount(of, 'concept')}`;
  return `At ${minutes} minutes a day, expect to ${result} by this date.`;
}
