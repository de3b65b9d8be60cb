/** Tells a break from days on which there was nothing to do. */
import type { CardRow } from '#study/progress/projections/rows.ts';
import { isBuried } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, isCardRowCurrent } from './collection.ts';
import { iterateImportedDueDays } from './own-cards.ts';
import { getLastVisit } from './recent-days.ts';
import { getReviewQueue } from './review.ts';
import { getNextReviewDay } from './rhythm.ts';

/**
 * The first day on which a review had a card waiting. New cards and missed questions have no due day, so they give 0.
 * Studying never makes it later, because that would turn a finished five-card review back into a full one.
 */
export function findWaitingSince(collection: Collection): StudyDay {
  const { studyRows, settings, today } = collection;
  const { due, fresh } = getReviewQueue(collection);
  const hasAnsweredQuestion = studyRows.days.some(({ day, questions }) => day === today && questions > 0);
  if (fresh.length + due.missed.length > 0 || hasAnsweredQuestion) return 0;
  const [firstImported] = iterateImportedDueDays(collection);
  const lastVisit = getLastVisit(studyRows.days, today);
  const firstDueDay = studyRows.cardRows
    .filter((row) => isCardRowCurrent(collection, row) || row.lastDay === today)
    .reduce((first, row) => Math.min(first, getDueDayThisMorning(row, lastVisit, today)), firstImported?.[1] ?? today);
  return getNextReviewDay(settings, Math.max(0, firstDueDay));
}

function getDueDayThisMorning(row: CardRow, lastVisit: StudyDay, today: StudyDay): StudyDay {
  if (row.reviewDay === today) return row.firstReview?.dueDay ?? 0;
  // A grade outside the review doesn't keep the card's old due day.
  if (row.lastDay === today) return 0;
  if (row.dueDay === null) return isBuried(row.buriedUntil, today) ? 0 : today;
  // A card that became due during the break may have been suspended only today.
  return row.isSuspended && row.dueDay <= lastVisit ? today : row.dueDay;
}
