/** What Today says around its list. */
import { counted } from '#base/plural.ts';
import type { Day } from '#study/planner/day-overview.ts';
import { dueByOf } from '#study/planner/due-cards.ts';
import { queueOf, reviewForMore } from '#study/planner/review.ts';
import { FEW_CARDS } from '#study/planner/tasks.ts';
import { finishingPass, isListed } from '#study/progress/course/standing.ts';
import { isWeekly } from '#study/planner/rhythm.ts';
import { comingWords, moreDueWords } from '#view/features/day/outlook-text.ts';
import { FIVE_CARDS, STUDY_MORE, type Way } from '#view/features/day/task-labels.ts';
import { minutesForCards } from '#study/scheduling/review-time.ts';

const LONG_REVIEW_MINUTES = 10;

export function headline({ plan: { tasks, open, laterMinutes }, collection, isDone }: Day): string {
  const [first] = open;
  if (isDone) return 'Done for today';
  if (!first) return collection ? 'Nothing is due' : 'Cards not downloaded yet';
  if (first.kind === 'review' && first.isWelcome) return 'Welcome back';
  const minutes = counted(
    open.reduce((sum, task) => sum + task.minutes, laterMinutes),
    'minute',
  );
  return tasks.some(({ kind }) => kind === 'reviewDone' || kind === 'courseDone')
    ? `${minutes} left`
    : `About ${minutes}`;
}

/** Says what still waits once the review is over, and what comes next once the day is. */
export function outlookWords({ plan, collection, left, rows, today }: Day): string {
  const [first] = plan.open;
  if (!collection) return first ? '' : 'Go online to download them.';
  if (first?.kind === 'review') {
    if (!first.isWelcome) return '';
    return first.cards > FEW_CARDS
      ? 'It will come back to you quickly. Start with a few cards, and stop whenever you like.'
      : 'It will come back to you quickly, so a few cards are enough for today’s review.';
  }
  const sentences = [
    left.due > 0 && moreDueWords(left.due),
    (!first || isWeekly(rows.settings, today)) && comingWords(collection),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** The quiet buttons below the main one. */
export const sideWays = (day: Day): readonly Way[] => [otherReview(day), otherStep(day)].filter((way) => way !== null);

function otherReview({ plan, collection, left, today }: Day): Way | null {
  const [first] = plan.open;
  if (!collection) return null;
  if (first?.kind === 'review') {
    if (first.isPart) {
      return { label: `Full review · ${minutesForCards(queueOf(collection).entries.length)} min`, path: '/review/' };
    }
    // The retries are asked anyway, so they count towards the five.
    const others = FEW_CARDS - first.retries;
    return first.minutes > LONG_REVIEW_MINUTES && others > 0 ? { ...FIVE_CARDS, path: `/review/#${others}` } : null;
  }
  if (left.due > 0) return STUDY_MORE;
  if (dueByOf(collection) === today) return null;
  const early = reviewForMore(collection).entries.length;
  return early > 0 ? { label: `Review ${counted(early, 'card')} now`, path: STUDY_MORE.path } : null;
}

function otherStep({ plan: { tasks, open }, rows }: Day): Way | null {
  const attempts = rows.checks.filter(isListed);
  const pass = finishingPass(rows);
  if (pass && pass === attempts.at(-1) && tasks.some((task) => task.kind === 'courseDone' && task.checks > 0)) {
    return { label: 'See where you stand', path: '/you/finished/' };
  }
  const step = open[0]?.kind === 'course' ? open[0].step : null;
  if (step?.kind !== 'section' || step.number !== 1 || step.at !== null) return null;
  const { id, items } = step.module;
  const canTestOut = items > 0 && attempts.every(({ module }) => module !== id);
  return canTestOut ? { label: 'Know this? Take the check first', path: `/check/${id}/` } : null;
}
