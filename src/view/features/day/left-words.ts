/** What Today and the ending of a review say about the cards that no task asks for. */
import { counted } from '#base/counted.ts';
import { isWeekly } from '#progress/weekly-review.ts';
import { describeDue } from '#scheduling/study-day.ts';
import { nextReview } from '#services/study/returns.ts';
import type { TodaysQueue } from '#services/study/todays-queue.ts';
import { dayWords } from '#features/words/date-words.ts';
import type { CourseStep } from '#progress/next-step.ts';

export const moreDueWords = (count: number): string =>
  `${counted(count, 'more card is', 'more cards are')} due, but can wait for another day.`;

/** What tomorrow brings, with this step of the course, and when the next review is. Empty if nothing will come. */
export function comingWords(queue: TodaysQueue, step: CourseStep | null = null): string {
  const next = nextReview(queue);
  if (next?.today === queue.today + 1)
    return `Tomorrow: ${counted(next.entries.length, 'card')}${step ? ` and a ${step.kind}` : ''}.`;
  const course = step ? `Tomorrow: a ${step.kind}.` : '';
  if (!next) return course;
  const when = isWeekly(queue.settings, next.today)
    ? `on ${dayWords(next.today)}`
    : describeDue(next.today, queue.today);
  return `${course} Your next review is ${when}.`.trim();
}
