import { isOwnCardId, keyOfOwnCard } from '#content/own-cards/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import type { CardRow } from '#progress/projections/rows.ts';
import { isDueBy } from '#scheduling/next-day.ts';
import { dueOwnCards } from '#scheduling/own-cards-today.ts';
import { isDueOn } from '#scheduling/queue.ts';
import { returningQuestions, withReturning } from './missed-questions.ts';
import { importedDueDays } from './own-deck.ts';
import type { TodaysQueue } from './todays-queue.ts';

/**
 * How many due cards could still be asked today if there were no daily limit. It goes through the whole of an imported
 * backlog, so the way to the first card does not call it.
 */
export function countDueCards(queue: TodaysQueue): number {
  const { rows, cards, today, dueBy } = queue;
  const all = [...rows.values()];
  const returning = new Set(returningQuestions(queue.missed, rows, today).map(({ card }) => card));
  const isCurrent = ({ card, major }: CardRow): boolean => cards.has(card) && major === majorOf(cards.get(card) ?? {});
  const ofCourse = withReturning(all, returning, rows).filter((row) => isCurrent(row) && isDueOn(row, today));
  const ownRows = all.filter(({ card, isOnlyImported }) => isOwnCardId(card) && !isOnlyImported);
  const own = dueOwnCards({ rows: ownRows, imported: importedDueDays(queue), textOf: keyOfOwnCard }, today, Infinity);
  return [...ofCourse, ...own.due].filter((row) => isDueBy(row, dueBy, today)).length;
}
