/** Builds the text that Settings shows below the deadline fields. */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { Deadline } from '#study/planner/deadline.ts';
import { listUnstartedCourseCards } from '#study/planner/new-cards.ts';
import { getDeadlinePace } from '#study/planner/pace.ts';
import { getDayWork } from '#study/planner/work.ts';
import { describeShortfall, formatDeadlineOutlook } from '#view/features/day/deadline-text.ts';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';

/** Counts the unstarted cards in the module that's chosen for the deadline, even if no date is set. */
export const countCardsToStart = (collection: Collection): number =>
  listUnstartedCourseCards(collection).filter(({ module }) => [module, ''].includes(collection.settings.readyByModule))
    .length;

/** Returns paragraphs on whether the deadline can be met and what's left, or on what setting one would do. */
export function describeDeadline(collection: Collection): readonly string[] {
  const { settings, ownCardIds, today } = collection;
  const { deadline } = getDayWork(collection);
  if (!deadline) {
    const isPast = settings.readyBy > 0 && settings.readyBy < today;
    return [
      isPast
        ? `Your date was ${formatRelativeDate(settings.readyBy, today)}. You can choose another.`
        : 'Set a date to see how many minutes a day it needs. It never adds minutes by itself.',
    ];
  }
  const cardCount = countCardsToStart(collection);
  const workLeft = [
    formatStepsLeft(deadline),
    cardCount > 0
      ? `${formatCount(cardCount, 'card')} not started yet, which will come before your due cards.`
      : 'You’ve started every card.',
    ownCardIds.length > 0 && 'Your own cards aren’t part of the deadline.',
  ];
  const pace = [formatDeadlineOutlook(collection), describeShortfall(getDeadlinePace(collection))];
  return [pace, workLeft].map((sentences) => sentences.filter(Boolean).join(' '));
}

/** For example, "5 sections and 1 check left." */
function formatStepsLeft({ module, steps }: Deadline): string {
  if (steps.length === 0) return module ? 'You’ve finished the module.' : 'You’ve passed every check.';
  // Progress doesn't count the closing section among the sections.
  const kinds = steps.map((step) => (step.kind === 'section' && step.section.isClosing ? 'final section' : step.kind));
  const counts = (['section', 'final section', 'check'] as const).flatMap((kind) => {
    const count = kinds.filter((candidate) => candidate === kind).length;
    return count > 0 ? formatCount(count, kind) : [];
  });
  return `${formatList(counts)} left.`;
}
