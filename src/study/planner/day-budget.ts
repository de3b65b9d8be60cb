/**
 * Gives the day's minutes to the review, and what's left to the work (lessons and practice). The time that's spent only
 * grows during a day, and the work that's waiting only shrinks, which is why a finished day stays finished.
 */
import type { ExplainPromptSummary } from '#content/reference/explain-prompt.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { PROMPT_MINUTES, countHandledPrompts, listWaitingPrompts } from './explain-prompts.ts';
import { fitWork, sumMinutes, takeTurns } from './fit-work.ts';
import { isReviewDay } from './recent-days.ts';
import { getMaxDayMinutes } from './rhythm.ts';
import { type Work, getDayWork } from './work.ts';

export interface DayBudget {
  /** The minutes that are neither spent nor kept for `sureWork`. It's negative if the learner has gone over. */
  readonly freeMinutes: number;
  /** The most time that the review's cards can have, for the whole day. */
  readonly reviewMinutes: number;
  /** The own-words prompts that the review has time for, if no more of it goes on cards. */
  readonly prompts: readonly ExplainPromptSummary[];
  /** The piece of work that's planned however long the review is, if the last visit had none. */
  readonly sureWork: readonly Work[];
  /** The work that's next in line for any time that the review doesn't need. */
  readonly nextWork: readonly Work[];
}

/** A weekly review can have the whole week's minutes, and practice waits for it. Work never gets more than a day's. */
export const getDayBudget = memoisePerCollection((collection): DayBudget => {
  const { settings, studyRows, today } = collection;
  const work = getDayWork(collection);
  const hasReview = isReviewDay(studyRows.days, settings, today);
  const minutes = hasReview ? getMaxDayMinutes(settings, today) : settings.minutesPerDay;
  const practice = hasReview ? work.practice : [];
  const queue = work.isPracticeNext ? takeTurns<Work>(practice, work.lessons) : takeTurns<Work>(work.lessons, practice);
  const done = [...work.finishedLessons, ...work.handledPractice];
  const sureWork = work.isWorkOverdue ? queue.slice(0, 1) : [];
  // The work can't take more than one piece's time from the review, or reading ahead would cancel the review.
  const workMinutes = Math.max(0, ...[...done, ...sureWork].map((piece) => piece.minutes));
  const reviewMinutes = Math.max(0, minutes - workMinutes - PROMPT_MINUTES * countHandledPrompts(collection));
  const promptCount = Math.floor((reviewMinutes - getReviewMsSpent(collection) / 60_000) / PROMPT_MINUTES);
  return {
    freeMinutes: minutes - countMinutesSpent(collection) - sumMinutes(sureWork),
    reviewMinutes,
    prompts: listWaitingPrompts(collection).slice(0, Math.max(0, promptCount)),
    sureWork,
    nextWork: fitWork(queue, settings.minutesPerDay - sumMinutes(done)).slice(sureWork.length),
  };
});

export function countMinutesSpent(collection: Collection): number {
  const { finishedLessons, handledPractice } = getDayWork(collection);
  const promptMinutes = PROMPT_MINUTES * countHandledPrompts(collection);
  return getReviewMsSpent(collection) / 60_000 + promptMinutes + sumMinutes([...finishedLessons, ...handledPractice]);
}

export const getReviewMsSpent = ({ studyRows, today }: Collection): number =>
  studyRows.days.find(({ day }) => day === today)?.reviewMs ?? 0;
