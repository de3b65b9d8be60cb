/** The headline, outlook and secondary links around Today's task list. */
import { formatCount } from '#base/plural.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getDueCutoffDay } from '#study/planner/due-cards.ts';
import { getReviewQueue, buildStudyMoreReview } from '#study/planner/review.ts';
import { SHORT_DAY_CARDS } from '#study/planner/tasks.ts';
import { findCourseFinishingPass, isAttemptListed } from '#study/progress/course/standing.ts';
import { isWeekly } from '#study/planner/rhythm.ts';
import { describeUpcomingPlan, describeMoreDueCards } from '#view/features/day/outlook-text.ts';
import { FIVE_CARDS_LINK, STUDY_MORE_LINK, type ActionLink } from '#view/features/day/task-labels.ts';
import { estimateReviewMinutes } from '#study/scheduling/review-time.ts';

const LONG_REVIEW_MINUTES = 10;

export function formatDayHeadline({ plan: { tasks, open, laterMinutes }, collection, isDone }: DayOverview): string {
  const [firstTask] = open;
  if (isDone) return 'Done for today';
  if (!firstTask) return collection ? 'Nothing is due' : 'Cards not downloaded yet';
  if (firstTask.kind === 'review' && firstTask.isWelcome) return 'Welcome back';
  const duration = formatCount(
    open.reduce((sum, task) => sum + task.minutes, laterMinutes),
    'minute',
  );
  return tasks.some(({ kind }) => kind === 'reviewDone' || kind === 'courseDone')
    ? `${duration} left`
    : `About ${duration}`;
}

/**
 * Describes the cards that are still due once the review is over, and what's coming up once all of today's tasks are
 * done.
 */
export function describeDayOutlook({ plan, collection, left, rows, today }: DayOverview): string {
  const [firstTask] = plan.open;
  if (!collection) return firstTask ? '' : 'Go online to download them.';
  if (firstTask?.kind === 'review') {
    if (!firstTask.isWelcome) return '';
    return firstTask.cards > SHORT_DAY_CARDS
      ? 'It will come back to you quickly. Start with a few cards, and stop whenever you like.'
      : 'It will come back to you quickly, so a few cards are enough for today’s review.';
  }
  const sentences = [
    left.due > 0 && describeMoreDueCards(left.due),
    (!firstTask || isWeekly(rows.settings, today)) && describeUpcomingPlan(collection),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Returns the links for the low-emphasis buttons below the primary one. */
export const getSecondaryLinks = (day: DayOverview): readonly ActionLink[] =>
  [getReviewLink(day), getCourseLink(day)].filter((link) => link !== null);

function getReviewLink({ plan, collection, left, today }: DayOverview): ActionLink | null {
  const [firstTask] = plan.open;
  if (!collection) return null;
  if (firstTask?.kind === 'review') {
    if (firstTask.isPart) {
      return {
        label: `Full review · ${estimateReviewMinutes(getReviewQueue(collection).entries.length)} min`,
        path: '/review/',
      };
    }
    // Retries are always asked, so they count towards the five cards.
    const otherCardCount = SHORT_DAY_CARDS - firstTask.retries;
    return firstTask.minutes > LONG_REVIEW_MINUTES && otherCardCount > 0
      ? { ...FIVE_CARDS_LINK, path: `/review/#${otherCardCount}` }
      : null;
  }
  if (left.due > 0) return STUDY_MORE_LINK;
  // Only a learner who reviews weekly gets here. Offer to review cards ahead of their next review day.
  if (getDueCutoffDay(collection) === today) return null;
  const earlyCardCount = buildStudyMoreReview(collection).entries.length;
  return earlyCardCount > 0
    ? { label: `Review ${formatCount(earlyCardCount, 'card')} now`, path: STUDY_MORE_LINK.path }
    : null;
}

function getCourseLink({ plan: { tasks, open }, rows }: DayOverview): ActionLink | null {
  const attempts = rows.checks.filter(isAttemptListed);
  const finishingPass = findCourseFinishingPass(rows);
  if (
    finishingPass &&
    finishingPass === attempts.at(-1) &&
    tasks.some((task) => task.kind === 'courseDone' && task.checks > 0)
  ) {
    return { label: 'See where you stand', path: '/you/finished/' };
  }
  const step = open[0]?.kind === 'course' ? open[0].step : null;
  if (step?.kind !== 'section' || step.number !== 1 || step.at !== null) return null;
  const { id, items } = step.module;
  const canTakeCheckFirst = items > 0 && attempts.every(({ module }) => module !== id);
  return canTakeCheckFirst ? { label: 'Know this? Take the check first', path: `/check/${id}/` } : null;
}
