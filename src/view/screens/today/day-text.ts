/** The headline, outlook and secondary links around Today's task list. */
import { formatCount } from '#base/plural.ts';
import { countMinutesSpent } from '#study/planner/day-budget.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getDueCutoffDay } from '#study/planner/due-cards.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { isBehind } from '#study/planner/pace.ts';
import { isReviewExpected } from '#study/planner/return-days.ts';
import { buildStudyMoreReview } from '#study/planner/review.ts';
import { findCourseFinishingPass, isAttemptListed } from '#study/progress/course/standing.ts';
import { describeUpcomingPlan, describeRemainingCards } from '#view/features/day/outlook-text.ts';
import { STUDY_MORE_LINK, type ActionLink } from '#view/features/day/task-labels.ts';
import { formatWeekday } from '#view/features/formatting/format-date.ts';
import { describeMovedWork } from './moved-work-text.ts';

/** A review with more cards than this also offers a five-card version. */
const LONG_REVIEW_CARDS = 15;
/** A number in the fragment limits the review to that many cards. */
const FIVE_CARDS_LINK: ActionLink = { label: 'Just five cards', path: '/review/#5' };

/** Returns `undefined` unless the headline is the time that the open tasks take. */
export function formatTimeLeft({ plan, collection }: DayOverview): string | undefined {
  if (plan.open.length === 0 || plan.isDayOff) return undefined;
  const duration = formatCount(sumMinutes(plan.open), 'minute');
  return collection && countMinutesSpent(collection) > 0 ? `${duration} left` : `About ${duration}`;
}

/** The headline for a day that doesn't ask for any more time. */
export function formatDayStatus({ plan, collection, isDone, today }: DayOverview): string {
  if (isDone) return 'Done for today';
  // This names the weekday instead of saying "today", because a study day lasts past midnight.
  if (plan.open.length > 0) return `${formatWeekday(today)} is a day off`;
  return collection ? 'Nothing is due' : 'Cards not downloaded yet';
}

/** Returns the line below the headline, which may be empty. */
export const describeDayOutlook = (day: DayOverview): string =>
  `${day.collection ? describeMovedWork(day.collection) : ''} ${describeDaysAhead(day)}`.trim();

function describeDaysAhead({ plan, collection, remainingCounts }: DayOverview): string {
  const { open, deadline, isDayOff, isBackFromBreak } = plan;
  if (open.length > 0) {
    if (isDayOff && collection && isReviewExpected(collection)) return 'You still have your own cards to review.';
    if (isDayOff) return deadline?.nextDay ? `Your plan continues on ${formatWeekday(deadline.nextDay)}.` : '';
    if (isBackFromBreak) return 'Welcome back.';
    // On a small phone, the deadline's own notice is below the fold.
    return collection && isBehind(collection) ? 'Your deadline needs more time.' : '';
  }
  // "Them" refers to the headline, "Cards not downloaded yet".
  if (!collection) return 'Go online to download them.';
  // A deadline's last day doesn't look past it.
  const isLastDay = deadline?.nextDay === null;
  return describeRemainingCards(remainingCounts, collection) || (isLastDay ? '' : describeUpcomingPlan(collection));
}

/** Returns the links for the low-emphasis buttons below the primary one. */
export const getSecondaryLinks = (day: DayOverview): readonly ActionLink[] =>
  [getReviewLink(day), getCourseLink(day)].filter((link) => link !== null);

/** Offers five cards in place of a long review. If the review isn't the next task, it offers any cards that are left. */
function getReviewLink({ plan, collection, remainingCounts, today }: DayOverview): ActionLink | null {
  const [firstTask] = plan.open;
  if (!collection) return null;
  if (firstTask?.kind === 'review') return firstTask.cards > LONG_REVIEW_CARDS ? FIVE_CARDS_LINK : null;
  if (remainingCounts.due > 0) return STUDY_MORE_LINK;
  if (remainingCounts.toRetry > 0) return { ...STUDY_MORE_LINK, path: '/review/#retry' };
  if (remainingCounts.fresh > 0) return { ...STUDY_MORE_LINK, path: '/review/' };
  // With weekly reviews, offer to review cards ahead of the next review day. The cutoff is today with daily reviews,
  // and on the weekly review day itself.
  if (getDueCutoffDay(collection) === today) return null;
  const earlyCardCount = buildStudyMoreReview(collection).entries.length;
  return earlyCardCount > 0
    ? { label: `Review ${formatCount(earlyCardCount, 'card')} now`, path: STUDY_MORE_LINK.path }
    : null;
}

/**
 * Links to the course record on the day that the learner finishes the course. Otherwise, if the next task is to start a
 * module's first section, offers to take its check first, unless that's been attempted already.
 */
function getCourseLink({ plan: { tasks, open }, rows }: DayOverview): ActionLink | null {
  const attempts = rows.checks.filter(isAttemptListed);
  const finishingPass = findCourseFinishingPass(rows);
  if (
    finishingPass &&
    finishingPass === attempts.at(-1) &&
    tasks.some((task) => task.kind === 'courseDone' && task.steps.some(({ kind }) => kind === 'check'))
  ) {
    return { label: 'See where you stand', path: '/you/finished/' };
  }
  const step = open[0]?.kind === 'course' ? open[0].step : null;
  // `number` is the section's 1-based position in its module, and `at` is `null` unless it's in progress.
  if (step?.kind !== 'section' || step.number !== 1 || step.at !== null) return null;
  const { id, checkItemCount } = step.module;
  const canTakeCheckFirst = checkItemCount > 0 && attempts.every(({ module }) => module !== id);
  return canTakeCheckFirst ? { label: 'Know this? Take the check first', path: `/check/${id}/` } : null;
}
