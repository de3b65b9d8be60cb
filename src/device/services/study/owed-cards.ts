/**
 * Decides whether new cards keep the day's review open. They do if they were added before the day's first activity or
 * while the review was open. Any others are optional until tomorrow, because they would reopen a finished day.
 */
import { deadlineOf } from '#progress/planning/deadline.ts';
import { stepsFinishedOn } from '#progress/course/finished-steps.ts';
import type { CardSource } from '#progress/projections/rows.ts';
import type { Instant } from '#scheduling/study-day.ts';
import { cardSources, type CardTest, isMainCard } from './card-sources.ts';
import type { TodaysQueue } from './todays-queue.ts';

/** Whether the day has room for a new card that was added in time, or that comes from a step that a deadline required. */
export function hasOwedNewCards(queue: TodaysQueue, now: Instant): boolean {
  const firstTick = queue.studyRows.days.find(({ day }) => day === queue.today)?.firstTick ?? Infinity;
  const isInTime = addedBefore(queue, lastOpenTick(queue, firstTick));
  const isRequired = fromDeadline(queue, now);
  const isOwed = (id: string): boolean => {
    const card = queue.cards.get(id);
    const isRestarted = (queue.rows.get(id)?.major ?? 0) > 0;
    return isInTime(id) || isRestarted || (card !== undefined && isRequired(card));
  };
  return queue.newAmong(isOwed).length > 0;
}

/**
 * The review was still open whenever one of its own cards was graded, so the cards that were added before that grade
 * belong to it too. Under a deadline only due cards prove this, because optional cards raise the day's share of new ones.
 */
function lastOpenTick(queue: TodaysQueue, openTick: number): number {
  const { studyRows, settings, today, dueBy } = queue;
  const isInTime = addedBefore(queue, openTick);
  const ticks = studyRows.cardRows.flatMap(({ card, reviewDay, firstReview }) => {
    if (reviewDay !== today || !firstReview || firstReview.tick <= openTick) return [];
    const { dueDay, tick } = firstReview;
    const wasOwed = dueDay === null ? settings.readyBy < today && isInTime(card) : dueDay <= dueBy;
    return wasOwed ? tick : [];
  });
  return ticks.length > 0 ? lastOpenTick(queue, Math.max(...ticks)) : openTick;
}

/** An imported card always counts, because an import may reopen the day. */
function addedBefore({ deck, cards, studyRows, today }: TodaysQueue, tick: number): (card: string) => boolean {
  const isEarlier = ({ added }: CardSource): boolean => added?.day !== today || added.tick < tick;
  const sources = Object.values(cardSources(deck, studyRows, isEarlier));
  const writtenLater = new Set(
    studyRows.ownDeck?.lastWritten?.filter((each) => !isEarlier(each)).map(({ card }) => card),
  );
  return (id) => {
    const card = cards.get(id);
    return card ? sources.some((hasCard) => hasCard(card)) : !writtenLater.has(id);
  };
}

/**
 * The log doesn't say which of today's steps were the required ones, so this counts instead: the cards are owed while more
 * steps have cards waiting than the learner has taken beyond the day's share.
 */
function fromDeadline({ studyRows, cards, toStart }: TodaysQueue, now: Instant): CardTest {
  const deadline = deadlineOf({ ...studyRows, standing: studyRows, now });
  if (!deadline) return () => false;
  const isPlanned: CardTest = (card) => isMainCard(card) && (deadline.module?.id ?? card.module) === card.module;
  const waiting = toStart.flatMap((id) => cards.get(id) ?? []).filter(isPlanned);
  const unreviewed = stepsFinishedOn(now, studyRows).filter((step) =>
    waiting.some((card) =>
      step.kind === 'section' ? card.section === step.section.id : step.result.passed && card.module === step.module.id,
    ),
  );
  return deadline.isLastVisit || unreviewed.length > deadline.stepsAhead ? isPlanned : () => false;
}
