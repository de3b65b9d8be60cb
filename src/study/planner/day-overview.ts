/** The plan with everything around it. Today shows it, and every ending takes its way on from it. */
import type { Deck, ModuleSummary, PuzzleIndex, PuzzleSummary } from '#content/compiled.ts';
import { pickOutageOfWeek } from '#study/progress/course/outages.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { type Instant, type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, type StudyRows, buildCollection } from './collection.ts';
import { listCardsToRetry, countDueCards, sumDueCards } from './due-cards.ts';
import { type DayOffer, chooseDayOffers } from './offers.ts';
import { getDayPlan } from './day-plan.ts';
import { hasStudyActivity } from './recent-days.ts';
import { findRedo } from './redo.ts';
import { getReviewQueue } from './review.ts';
import { type DayPlan, buildDayPlan } from './tasks.ts';

/** Everything that a returning learner sees. It arrives in one piece, so that nothing moves while the page loads. */
export interface DayOverview {
  readonly today: StudyDay;
  readonly modules: readonly ModuleSummary[];
  readonly puzzles: readonly PuzzleSummary[];
  readonly rows: StudyRows;
  readonly plan: DayPlan;
  /** `null` if the cards are not on the device yet, and then the day is never called done. */
  readonly collection: Collection | null;
  /** Whether no task is open. A day that has asked for nothing is not done, but empty. */
  readonly isDone: boolean;
  /** The cards that are left although no task asks for them. */
  readonly left: { readonly due: number; readonly fresh: number; readonly toRetry: number };
  readonly offers: readonly DayOffer[];
  /** How many texts have versions that the learner has to choose from. */
  readonly openChoices: number;
}

/** A learner may also begin with cards of their own, or with a deadline. */
export function hasStartedStudying(
  { sections, checks, days, concepts, ownDeck, settings }: StudyRows,
  now: Instant,
): boolean {
  const hasStudied = [sections, checks, concepts].some((rows) => rows.length > 0) || days.some(hasStudyActivity);
  return hasStudied || ownDeck !== undefined || settings.readyBy >= toStudyDay(now);
}

interface DaySources extends Pick<DayOverview, 'modules'> {
  readonly deck: Deck | null;
  readonly rows: StudyRows;
  readonly index: PuzzleIndex | null;
  readonly now: Instant;
}

export function buildDayOverview({ modules, rows, deck, index, now }: DaySources): DayOverview {
  const { days, settings, prompts } = rows;
  const today = toStudyDay(now);
  const collection = deck && buildCollection(deck, rows, today);
  const plan = collection
    ? getDayPlan(collection)
    : buildDayPlan({ modules, standing: rows, days, settings, cards: null, hasOwnCards: false, now });
  const left = cardsLeft(collection, plan);
  const puzzles = index?.puzzles ?? [];
  const unsolved = puzzles.filter((puzzle) => !computePuzzleProgress(puzzle, rows.puzzles).isSolved);
  const outage = pickOutageOfWeek(deck?.incidents ?? [], prompts, today);
  const redo = collection ? findRedo(collection) : undefined;
  const offers = chooseDayOffers({
    modules,
    standing: rows,
    days,
    now,
    plan,
    newCards: left.fresh,
    unsolved,
    outage,
    redo,
  });
  const isDone = collection !== null && plan.open.length === 0 && (plan.tasks.length > 0 || left.due > 0);
  return { today, modules, puzzles, rows, plan, collection, isDone, left, offers, openChoices: 0 };
}

/** New cards wait behind the due ones, so they only count once none is due. */
function cardsLeft(collection: Collection | null, { open }: DayPlan): DayOverview['left'] {
  const toRetry = collection ? listCardsToRetry(collection).length : 0;
  if (!collection || open.some(({ kind }) => kind === 'review')) return { due: 0, fresh: 0, toRetry };
  const { entries, due } = getReviewQueue(collection);
  return { due: countDueCards(collection), fresh: sumDueCards(due) > 0 ? 0 : entries.length, toRetry };
}
