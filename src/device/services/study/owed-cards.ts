/**
 * Decides whether new cards keep the day's review open. Kept concepts, puzzles, extra steps and handwritten cards never
 * do, because their rows have no date, so one that was added today would reopen a finished day.
 */
import type { DeckCard } from '#content/compiled.ts';
import { deadlineOf } from '#progress/deadline.ts';
import { stepsFinishedOn } from '#progress/finished-steps.ts';
import { isTaught } from '#progress/played-steps.ts';
import { studyDayOf, type Instant } from '#scheduling/study-day.ts';
import type { TodaysQueue } from './todays-queue.ts';

type CardTest = (card: DeckCard) => boolean;

const isMain: CardTest = ({ section, isDeeper }) => section !== undefined && !isDeeper;

/** Whether the day has room for a new card from an import, from an earlier day, or from a step that a deadline required. */
export function hasOwedNewCards(queue: TodaysQueue, now: Instant): boolean {
  const written = new Set(queue.ownDeck?.groups[0]?.cards);
  const tests = [fromEarlierDay(queue, now), fromDeadline(queue, now)];
  const isOwed = (id: string): boolean => {
    const card = queue.cards.get(id);
    return card ? tests.some((test) => test(card)) : !written.has(id);
  };
  return queue.newAmong(isOwed).length > 0;
}

function fromEarlierDay({ studyRows: { sections, checks, days }, today }: TodaysQueue, now: Instant): CardTest {
  const isEarlier = (at: number): boolean => studyDayOf({ ...now, at }) < today;
  // Looking something up in a section changes its date, but if none was finished today, they're all older.
  const hasReadToday = days.some((row) => row.day === today && row.sectionsRead > 0);
  const earlier = sections.filter((row) => row.isRead && (isEarlier(row.lastAt) || !(hasReadToday || row.isSkipped)));
  const read = new Set(earlier.map(({ section }) => section));
  const passed = new Set(
    checks.filter(({ result }) => result?.passed && isEarlier(result.at)).map((row) => row.module),
  );
  return (card) => isTaught(card, read, new Set()) || (isMain(card) && passed.has(card.module));
}

/**
 * The log doesn't say which of today's steps were the required ones, so this counts instead: the cards are owed while more
 * steps have cards waiting than the learner has taken beyond the day's share.
 */
function fromDeadline({ studyRows, cards, toStart }: TodaysQueue, now: Instant): CardTest {
  const deadline = deadlineOf({ ...studyRows, standing: studyRows, now });
  if (!deadline) return () => false;
  const isPlanned: CardTest = (card) => isMain(card) && (deadline.module?.id ?? card.module) === card.module;
  const waiting = toStart.flatMap((id) => cards.get(id) ?? []).filter(isPlanned);
  const unreviewed = stepsFinishedOn(now, studyRows).filter((step) =>
    waiting.some((card) =>
      step.kind === 'section' ? card.section === step.section.id : step.result.passed && card.module === step.module.id,
    ),
  );
  return deadline.isLastVisit || unreviewed.length > deadline.stepsAhead ? isPlanned : () => false;
}
