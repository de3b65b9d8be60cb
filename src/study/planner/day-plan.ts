/**
 * Plans a day as a list of at most three tasks: the review, the course and practice. Screens get everything they say
 * about today or a future day from here, and `docs/internals/today.md` describes the rules.
 */
import type { CourseStep } from '#study/progress/course/next-step.ts';
import { SECONDS_PER_CARD, estimateReviewMinutes } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { getDayBudget } from './day-budget.ts';
import { isDayOff } from './days-off.ts';
import type { Deadline } from './deadline.ts';
import { sumDueCards } from './due-cards.ts';
import { fitWork } from './fit-work.ts';
import { hasOwedNewCards } from './owed-cards.ts';
import { isBackFromBreak } from './recent-days.ts';
import { getReviewQueue, buildReview } from './review.ts';
import { type OpenTask, type ReviewTask, type Task, buildWorkTasks } from './tasks.ts';
import { getDayWork } from './work.ts';

export interface DayPlan {
  readonly tasks: readonly Task[];
  /** The unfinished tasks. Today's main button starts the first one. */
  readonly open: readonly OpenTask[];
  /** The next step in the course, whether or not it's planned for today. */
  readonly step: CourseStep | null;
  readonly deadline: Deadline | null;
  /** On a day off the tasks are the same, but no screen presses the learner to start them. */
  readonly isDayOff: boolean;
  readonly isBackFromBreak: boolean;
}

export const getDayPlan = memoisePerCollection((collection): DayPlan => {
  const { studyRows, settings, today } = collection;
  const work = getDayWork(collection);
  const { freeMinutes, sureWork, nextWork } = getDayBudget(collection);
  const review = buildReviewTask(collection);
  const reviewMinutes = review ? ((review.cards + review.retries) * SECONDS_PER_CARD) / 60 : 0;
  const planned = [...sureWork, ...fitWork(nextWork, freeMinutes - reviewMinutes)];
  const reviewedCount = studyRows.cardRows.filter(({ reviewDay }) => reviewDay === today).length;
  const tasks = buildWorkTasks(planned, work);
  if (review || reviewedCount > 0) tasks.unshift(review ?? { kind: 'reviewDone', cards: reviewedCount });
  return {
    tasks,
    // Only open tasks have a time estimate.
    open: tasks.filter((task) => 'minutes' in task),
    step: work.lessons[0]?.step ?? work.steps[0] ?? null,
    deadline: work.deadline,
    isDayOff: isDayOff(settings, today),
    isBackFromBreak: isBackFromBreak(studyRows.days, settings, today),
  };
});

export const findOpenReviewTask = (collection: Collection): ReviewTask | undefined =>
  getDayPlan(collection).open.find((task) => task.kind === 'review');

/** Returns the cards in the day's review, including retries. It's empty once the review is finished. */
export const getPlannedReviewCards = memoisePerCollection((collection): readonly QueuedCard[] =>
  findOpenReviewTask(collection) ? buildReview(collection).entries : [],
);

export const isInPlannedReview = (collection: Collection, cardId: string): boolean =>
  getPlannedReviewCards(collection).some((entry) => entry.card === cardId);

/** The review is open while it has time for a card that's due, or for a new card that's owed. */
function buildReviewTask(collection: Collection): ReviewTask | undefined {
  const { entries, due, time } = getReviewQueue(collection);
  if (entries.length === 0 || (sumDueCards(due) === 0 && !hasOwedNewCards(collection))) return undefined;
  const answerCount = buildReview(collection).entries.length;
  return {
    kind: 'review',
    cards: entries.length,
    retries: answerCount - entries.length,
    mayRunOutOfTime: 2 * answerCount > time.slots,
    minutes: Math.min(estimateReviewMinutes(answerCount), Math.round(time.leftMs / 60_000)),
  };
}
