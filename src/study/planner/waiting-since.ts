/** Helps to distinguish a real break from days on which there was nothing to review. */
import type { CardRow } from '#study/progress/projections/rows.ts';
import { isBuried } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, isCardRowCurrent } from './collection.ts';
import { iterateImportedDueDays } from './own-cards.ts';
import { getLastVisit } from './recent-days.ts';
import { getReviewQueue } from './review.ts';
import { getNextReviewDay } from './rhythm.ts';

/**
 * Returns the first day on which a card was waiting for review. New cards and missed questions have no due day, so it
 * returns 0 if there are any, or if a question was answered today. Studying never moves the result later, because that
 * would turn a review that was shortened after a break back into a full one.
 */
export function findWaitingSince(collection: Collection): StudyDay {
  const { studyRows, settings, today } = collection;
  const { due, newCards } = getReviewQueue(collection);
  const hasAnsweredQuestion = studyRows.days.some(({ day, questions }) => day === today && questions > 0);
  if (newCards.length + due.missed.length > 0 || hasAnsweredQuestion) return 0;
  const [firstImported] = iterateImportedDueDays(collection);
  const lastVisit = getLastVisit(studyRows.days, today);
  const firstDueDay = studyRows.cardRows
    .filter((row) => isCardRowCurrent(collection, row) || row.lastDay === today)
    .reduce(
      (earliestDay, row) => Math.min(earliestDay, getDueDayThisMorning(row, lastVisit, today)),
      firstImported?.[1] ?? today,
    );
  return getNextReviewDay(settings, Math.max(0, firstDueDay));
}

/**
 * Returns the card's due day as it was before today's studying: 0 if that's unknown, or `today` if it wasn't waiting.
 */
function getDueDayThisMorning(row: CardRow, lastVisit: StudyDay, today: StudyDay): StudyDay {
  if (row.reviewDay === today) return row.firstReview?.dueDay ?? 0;
  // The row doesn't record the previous due day for a grade given outside a review.
  if (row.lastDay === today) return 0;
  // A new card was only waiting if it has since been postponed.
  if (row.dueDay === null) return isBuried(row.buriedUntil, today) ? 0 : today;
  // A suspended card that was already due at the last visit doesn't count as waiting. One that became due during the
  // break still does, because it may have been suspended only today.
  return row.isSuspended && row.dueDay <= lastVisit ? today : row.dueDay;
}
