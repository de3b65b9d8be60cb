/**
 * Plans a day as a list of at most three tasks: the review, the course and practice. Screens get everything they say
 * about today or a future day from here, and `docs/internals/today.md` describes the rules.
 */
import type { CourseStep } from '#study/progress/course/next-step.ts';
import { SECONDS_PER_CARD, estimateReviewMinutes } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Collection, buildCollection, memoisePerCollection } from './collection.ts';
import { getDayBudget } from './day-budget.ts';
import { isDayOff } from './days-off.ts';
import type { Deadline } from './deadline.ts';
import { PROMPT_MINUTES } from './explain-prompts.ts';
import { fitWork } from './fit-work.ts';
import { hasOwedNewCards } from './owed-cards.ts';
import type { Practice } from './practice-queue.ts';
import { isBackFromBreak } from './recent-days.ts';
import { getReviewQueue, buildReview } from './review.ts';
import { type OpenTask, type ReviewTask, type Task, buildWorkTasks } from './tasks.ts';
import { type Work, getDayWork } from './work.ts';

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
  const { deck, rows, studyRows, settings, today } = collection;
  const work = getDayWork(collection);
  const review = buildReviewTask(collection);
  const planned = planWork(collection, review);
  const reviewedCount = studyRows.cardRows.filter(({ reviewDay }) => reviewDay === today).length;
  const tasks = buildWorkTasks(planned, work);
  const explainedCount = deck.prompts.filter(({ id }) => rows.get(id)?.lastDay === today).length;
  if (review || reviewedCount + explainedCount > 0) {
    tasks.unshift(review ?? { kind: 'reviewDone', cards: reviewedCount, prompts: explainedCount });
  }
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

function planWork(collection: Collection, review: ReviewTask | undefined): readonly Work[] {
  const { freeMinutes, sureWork, nextWork } = getDayBudget(collection);
  const { cards = 0, retries = 0, prompts = 0 } = review ?? {};
  const reviewMinutes = ((cards + retries) * SECONDS_PER_CARD) / 60 + prompts * PROMPT_MINUTES;
  // A card is a third of a minute, so without rounding, a piece that exactly fits could come and go.
  return [...sureWork, ...fitWork(nextWork, Math.round(60 * (freeMinutes - reviewMinutes)) / 60)];
}

/** Lists the work that the day would still have if each card had been asked once, and taken the time that we assume. */
export function listMovedWork(collection: Collection): readonly Work[] {
  const { deck, studyRows, today } = collection;
  const reviewMs = studyRows.cardRows.filter(({ reviewDay }) => reviewDay === today).length * SECONDS_PER_CARD * 1000;
  if (reviewMs === 0) return [];
  const days = studyRows.days.map((row) => (row.day === today ? { ...row, reviewMs } : row));
  const cardRows = studyRows.cardRows.map((row) => (row.isToRetry ? { ...row, isToRetry: false } : row));
  const onTime = buildCollection(deck, { ...studyRows, days, cardRows }, today);
  return planWork(onTime, buildReviewTask(onTime)).slice(planWork(collection, findOpenReviewTask(collection)).length);
}

/** Lists the practice that the day asks for, or that the learner has finished or put off. */
export const listDayPractice = ({ tasks }: DayPlan): readonly Practice[] =>
  tasks.flatMap((task) => {
    if (task.kind === 'practice') return [task.practice, ...task.morePractice];
    return task.kind === 'practiceDone' ? task.handled : [];
  });

export const findOpenReviewTask = (collection: Collection): ReviewTask | undefined =>
  getDayPlan(collection).open.find((task) => task.kind === 'review');

/** Returns the cards in the day's review, including retries. It's empty once the review is finished. */
export const getPlannedReviewCards = memoisePerCollection((collection): readonly QueuedCard[] =>
  findOpenReviewTask(collection)?.cards ? buildReview(collection).entries : [],
);

export const isInPlannedReview = (collection: Collection, cardId: string): boolean =>
  getPlannedReviewCards(collection).some((entry) => entry.card === cardId);

/** The review is open while it has time for a card that's due, a new card that's owed or a prompt. */
function buildReviewTask(collection: Collection): ReviewTask | undefined {
  const { entries, time } = getReviewQueue(collection);
  const cards = entries.some(({ isNew }) => !isNew) || hasOwedNewCards(collection) ? entries.length : 0;
  const answerCount = cards > 0 ? buildReview(collection).entries.length : 0;
  const leftMinutes = time.leftMs / 60_000;
  const promptRoom = Math.floor((leftMinutes - (answerCount * SECONDS_PER_CARD) / 60) / PROMPT_MINUTES);
  const prompts = Math.max(0, Math.min(getDayBudget(collection).prompts.length, promptRoom));
  if (cards + prompts === 0) return undefined;
  return {
    kind: 'review',
    cards,
    retries: answerCount - cards,
    prompts,
    mayRunOutOfTime: 2 * answerCount > time.slots,
    minutes: Math.min(estimateReviewMinutes(answerCount), Math.ceil(leftMinutes)) + prompts * PROMPT_MINUTES,
  };
}
