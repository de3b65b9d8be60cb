import type { DatedAttempt } from '#study/assessment/attempt.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { formatDate } from '#view/features/formatting/format-date.ts';

/** Compares a score with the previous attempt's, or says that it doesn't count. It's empty if there's nothing to say. */
export function describeChange(attempt: DatedAttempt, previous: DatedAttempt | undefined, today: StudyDay): string {
  if (attempt.isOutscored) {
    return 'You did at least as well in another tab or on another device, so that result counts.';
  }
  if (!attempt.result || !previous?.result) return '';
  const when = previous.day === today ? 'earlier today' : `on ${formatDate(previous.day, today)}`;
  const { right, of } = previous.result;
  if (of !== attempt.result.of) return `You got ${right} of ${of} ${when}.`;
  const change = attempt.result.right - right;
  if (change === 0) return `That’s the same as ${when}.`;
  return `That’s ${Math.abs(change)} ${change > 0 ? 'more' : 'fewer'} than ${when}.`;
}
