/** What Today says around its list. */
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
  const [first] = open;
  if (isDone) return 'Done for today';
  if (!first) return collection ? 'Nothing is due' : 'Cards not downloaded yet';
  if (first.kind === 'review' && first.isWelcome) return 'Welcome back';
  const minutes = formatCount(
    open.reduce((sum, task) => sum + task.minutes, laterMinutes),
    'minute',
  );
  return tasks.some(({ kind }) => kind === 'reviewDone' || kind === 'courseDone')
    ? `${minutes} left`
    : `About ${minutes}`;
}

/** Says what still waits once the review is over, and what comes next once the day is. */
export function describeDayOutlook({ plan, collection, left, rows, today }: DayOverview): string {
  const [first] = plan.open;
  if (!collection) return first ? '' : 'Go online to download them.';
  if (first?.kind === 'review') {
    if (!first.isWelcome) return '';
    return first.cards > SHORT_DAY_CARDS
      ? 'It will come back to you quickly. Start with a few cards, and stop whenever you like.'
      : 'It will come back to you quickly, so a few cards are enough for today’s review.';
  }
  const sentences = [
    left.due > 0 && describeMoreDueCards(left.due),
    (!first || isWeekly(rows.settings, today)) && describeUpcomingPlan(collection),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** The quiet buttons below the main one. */
export const getSecondaryLinks = (day: DayOverview): readonly ActionLink[] =>
  [otherReview(day), otherStep(day)].filter((way) => way !== null);

function otherReview({ plan, collection, left, today }: DayOverview): ActionLink | null {
  const [first] = plan.open;
  if (!collection) return null;
  if (first?.kind === 'review') {
    if (first.isPart) {
      return {
        label: `Full review · ${estimateReviewMinutes(getReviewQueue(collection).entries.length)} min`,
        path: '/review/',
      };
    }
    // The retries are asked anyway, so they count towards the five.
    const others = SHORT_DAY_CARDS - first.retries;
    return first.minutes > LONG_REVIEW_MINUTES && others > 0
      ? { ...FIVE_CARDS_LINK, path: `/review/#${others}` }
      : null;
  }
  if (left.due > 0) return STUDY_MORE_LINK;
  if (getDueCutoffDay(collection) === today) return null;
  const early = buildStudyMoreReview(collection).entries.length;
  return early > 0 ? { label: `Review ${formatCount(early, 'card')} now`, path: STUDY_MORE_LINK.path } : null;
}

function otherStep({ plan: { tasks, open }, rows }: DayOverview): ActionLink | null {
  const attempts = rows.checks.filter(isAttemptListed);
  const pass = findCourseFinishingPass(rows);
  if (pass && pass === attempts.at(-1) && tasks.some((task) => task.kind === 'courseDone' && task.checks > 0)) {
    return { label: 'See where you stand', path: '/you/finished/' };
  }
  const step = open[0]?.kind === 'course' ? open[0].step : null;
  if (step?.kind !== 'section' || step.number !== 1 || step.at !== null) return null;
  const { id, items } = step.module;
  const canTestOut = items > 0 && attempts.every(({ module }) => module !== id);
  return canTestOut ? { label: 'Know this? Take the check first', path: `/check/${id}/` } : null;
}
