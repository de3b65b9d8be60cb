/** Builds the text that Settings shows below the deadline fields. */
import { formatCount } from '#base/plural.ts';
import { formatCardsLeft, formatStepsLeft } from '#view/features/day/deadline-text.ts';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';
import { getDailyShare, isChosenDay } from '#study/planner/deadline-pace.ts';
import type { Deadline } from '#study/planner/deadline.ts';
import type { OutlookInput } from '#study/planner/outlook.ts';
import { isWeekly } from '#study/planner/rhythm.ts';
import { estimateStepMinutes } from '#study/planner/tasks.ts';
import { estimateReviewMinutes } from '#study/scheduling/review-time.ts';

/** Returns one paragraph on how long a study day takes, and one on what's left to do. Empty paragraphs are omitted. */
export function describeDeadline(deadline: Deadline, plan: OutlookInput): readonly string[] {
  const { toLearn, ownToLearn = 0 } = plan;
  const remainingWorkSentences = [
    formatStepsLeft(deadline),
    formatCardsLeft(toLearn),
    toLearn > 0 && describeNewCards(deadline, plan),
    ownToLearn > 0 && 'Your own cards aren’t part of the deadline.',
  ];
  return [describeStudyDay(deadline, plan), remainingWorkSentences.filter(Boolean).join(' ')].filter(Boolean);
}

/** Returns the text for when no deadline is in effect. `module` is an empty string for the whole course. */
export function describeNoDeadline(plan: OutlookInput, module: string): string {
  const { readyBy, today, toLearn, newCardsPerDay } = plan;
  const remainingCards = `the remaining ${formatCount(toLearn, 'card')}${module && ` of ${module}`}`;
  if (toLearn === 0) return `You’ve started every card in ${module || 'the core course'}.`;
  if (readyBy === 0) return `If you have a deadline, set it here to spread ${remainingCards} over the days until then.`;
  return `Your date was ${formatRelativeDate(readyBy, today)}, so you’re back to ${formatCount(newCardsPerDay, 'new card')} a ${isWeekly(plan, today) ? 'week' : 'day'}. You can choose another date for ${remainingCards}.`;
}

function describeStudyDay({ steps, perDay }: Deadline, { reviewMinutesPerDay }: OutlookInput): string {
  if (steps.length === 0) return '';
  const totalMinutes = steps.reduce((sum, step) => sum + estimateStepMinutes(step), 0);
  const courseMinutes = Math.ceil(totalMinutes * Math.min(1, Math.max(1, perDay) / steps.length));
  return `On a study day, allow about ${courseMinutes + reviewMinutesPerDay} minutes: ${courseMinutes} for the course, and up to ${reviewMinutesPerDay} for the review.`;
}

function describeNewCards({ nextDay }: Deadline, plan: OutlookInput): string {
  const { today, toLearn, introducedToday, reviewMinutesPerDay } = plan;
  const isDayOff = nextDay !== null && !isChosenDay(plan, today);
  const newCardsPerStudyDay = isDayOff
    ? getDailyShare(plan, nextDay, toLearn)
    : getDailyShare(plan, today, toLearn + introducedToday);
  const minutes = estimateReviewMinutes(newCardsPerStudyDay);
  const timeEstimate = `Starting ${newCardsPerStudyDay} a day takes about ${formatCount(minutes, 'minute')}`;
  return minutes > reviewMinutesPerDay
    ? `${timeEstimate}, which is over your review limit. To start them all, raise the limit, add days or choose a later date.`
    : `${timeEstimate} of the review, and due cards get the rest.`;
}
