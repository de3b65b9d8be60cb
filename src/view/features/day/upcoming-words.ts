import { counted } from '#base/counted.ts';
import { openReview, planOfQueue } from '#services/study/planned-day.ts';
import type { TodaysQueue } from '#services/study/todays-queue.ts';
import { dayWords } from '#features/words/date-words.ts';

/** When the `upcomingReview` is, and how long it takes. Empty if there is none. */
export function upcomingWords(queue: TodaysQueue, next: TodaysQueue | undefined): string {
  if (!openReview(queue) && planOfQueue(queue).laterMinutes > 0)
    return 'Your next review is today, after the next section.';
  const review = next && openReview(next);
  if (!next || !review) return '';
  const day = next === queue ? 'today' : `on ${dayWords(next.today)}`;
  const cards = counted(review.cards + review.retries, 'card');
  return `Your next review is ${day}, with ${cards} in about ${counted(review.minutes, 'minute')}.`;
}
