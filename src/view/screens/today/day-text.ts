/** The headline, outlook and secondary links around Today's task list. */
import { formatCount } from '#base/plural.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { isDayOff } from '#study/planner/deadline-pace.ts';
import { getDueCutoffDay } from '#study/planner/due-cards.ts';
import { getReviewQueue, buildStudyMoreReview } from '#study/planner/review.ts';
import { SHORT_DAY_CARDS } from '#study/planner/tasks.ts';
import { findCourseFinishingPass, isAttemptListed } from '#study/progress/course/standing.ts';
import { isWeekly } from '#study/planner/rhythm.ts';
import { formatDeadlineOutlook } from '#view/features/day/deadline-text.ts';
import { describeUpcomingPlan, describeMoreDueCards } from '#view/features/day/outlook-text.ts';
import { FIVE_CARDS_LINK, STUDY_MORE_LINK, type ActionLink } from '#view/features/day/task-labels.ts';
import { estimateReviewMinutes } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { formatWeekday } from '#view/features/formatting/format-date.ts';

/** A review that's longer than this also offers a five-card version. */
const LONG_REVIEW_MINUTES = 10;

/** If today's tasks fall on one of a deadline's days off, returns the next day that the learner has chosen to study. */
export function findDayAfterDayOff({ plan: { deadline, open }, rows, today }: DayOverview): StudyDay | null {
  return deadline && open.length > 0 && isDayOff(rows.settings, today) ? deadline.nextDay : null;
}

export const sumOpenMinutes = ({ plan: { open, laterMinutes } }: DayOverview): number =>
  open.reduce((sum, task) => sum + task.minutes, laterMinutes);

export function formatDayHeadline(day: DayOverview): string {
  const { plan, collection, isDone, today } = day;
  const [firstTask] = plan.open;
  if (isDone) return 'Done for today';
  if (!firstTask) return collection ? 'Nothing is due' : 'Cards not downloaded yet';
  // This names the weekday instead of saying "today", because a study day lasts past midnight.
  if (findDayAfterDayOff(day) !== null) return `${formatWeekday(today)} is a day off`;
  if (firstTask.kind === 'review' && firstTask.showsWelcomeBack) return 'Welcome back';
  const duration = formatCount(sumOpenMinutes(day), 'minute');
  return plan.tasks.some(({ kind }) => kind.endsWith('Done')) ? `${duration} left` : `About ${duration}`;
}

/** Returns the text below the headline, which may be empty. Under a deadline, it ends with the study days left. */
export const describeDayOutlook = (day: DayOverview): string =>
  [describeWhatsNext(day), day.collection && formatDeadlineOutlook(day.collection)].filter(Boolean).join(' ');

/**
 * On a day off, says when the plan continues. Otherwise, before the review, it's only a welcome after a break. After
 * the review, it covers any cards that are still due, and the upcoming plan once no task is open (or at once, with
 * weekly reviews).
 */
function describeWhatsNext(day: DayOverview): string {
  const { plan, collection, remainingCounts, rows, today } = day;
  const [firstTask] = plan.open;
  const nextStudyDay = findDayAfterDayOff(day);
  if (nextStudyDay !== null) return `This can wait until ${formatWeekday(nextStudyDay)}.`;
  // "Them" refers to the headline, "Cards not downloaded yet".
  if (!collection) return firstTask ? '' : 'Go online to download them.';
  if (firstTask?.kind === 'review') {
    if (!firstTask.showsWelcomeBack) return '';
    // A deadline needs all of the day's work, so this mustn't suggest stopping early.
    if (plan.deadline) return 'It will come back to you quickly.';
    return firstTask.cards > SHORT_DAY_CARDS
      ? 'It will come back to you quickly. Start with a few cards, and stop whenever you like.'
      : 'It will come back to you quickly, so a few cards are enough for today’s review.';
  }
  const sentences = [
    remainingCounts.due > 0 && describeMoreDueCards(remainingCounts.due, collection),
    // A deadline's last day doesn't look past it.
    (!firstTask || isWeekly(rows.settings, today)) &&
      plan.deadline?.nextDay !== null &&
      describeUpcomingPlan(collection),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Returns the links for the low-emphasis buttons below the primary one. */
export const getSecondaryLinks = (day: DayOverview): readonly ActionLink[] =>
  [getReviewLink(day), getCourseLink(day)].filter((link) => link !== null);

/**
 * Offers an alternative to the planned review: the full one if the plan has only part of it, or five cards if it's
 * long. If the review isn't the next task, it offers to study more cards, if there are any.
 */
function getReviewLink({ plan, collection, remainingCounts, today }: DayOverview): ActionLink | null {
  const [firstTask] = plan.open;
  if (!collection) return null;
  if (firstTask?.kind === 'review') {
    if (firstTask.omitsWaitingCards) {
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
  if (remainingCounts.due > 0) return STUDY_MORE_LINK;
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
    tasks.some((task) => task.kind === 'courseDone' && task.checks > 0)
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
