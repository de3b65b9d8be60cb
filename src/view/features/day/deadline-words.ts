/** The verdict on a deadline, which Today and Settings both show. */
import { counted } from '#base/counted.ts';
import type { Deadline } from '#planner/deadline.ts';
import type { StudyDay } from '#scheduling/study-day.ts';

/** It never says "on track", because that depends on visits that the learner hasn't made yet. */
export function stepsVerdict(deadline: Deadline, today: StudyDay): string {
  const { steps, gapDays, day } = deadline;
  const counts = (['section', 'check'] as const).flatMap((kind) => {
    const count = steps.filter((step) => step.kind === kind).length;
    return count > 0 ? counted(count, kind) : [];
  });
  const left = `${counts.join(' and ') || 'No sections or checks'} left${shareWords(deadline, today)}.`;
  return gapDays > 1 && day > today ? `${left} The plan allows for gaps of ${gapDays} days.` : left;
}

function shareWords({ steps: { length }, stepsAhead, perVisit, day }: Deadline, today: StudyDay): string {
  if (length === 0) return '';
  if (-stepsAhead >= length) return ' for today';
  if (day === today) return '';
  if (stepsAhead >= 0 && perVisit >= length) return ' for your next visit';
  const visits = Number(stepsAhead < 0) + Math.ceil((length + Math.min(0, stepsAhead)) / perVisit);
  return `: about ${perVisit} per visit, over ${visits} visits`;
}

/** `toLearn` of the deadline's cards are still new, and the daily limit leaves no room for `missing` of those. */
export function cardsVerdict({ steps, gapDays }: Deadline, toLearn: number, missing: number): string {
  // The estimate assumes that every gap is as long as the longest recent one, and some may be shorter.
  if (missing > 0)
    return `About ${counted(missing, 'card')} ${gapDays > 1 ? 'may not' : 'won’t'} fit your daily limit.`;
  if (toLearn > 0) return `${counted(toLearn, 'new card')} should fit your daily limit.`;
  return steps.length > 0 ? 'You’ve started every card.' : 'You’ve started every card, so you’re ready.';
}
