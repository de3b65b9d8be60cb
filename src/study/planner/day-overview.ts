/** The plan with everything around it. Today shows it, and every ending takes its way on from it. */
import type { Deck, ModuleSummary, PuzzleIndex, PuzzleSummary } from '#content/compiled.ts';
import { outageOfWeek } from '#study/progress/course/outages.ts';
import { puzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { type Instant, type StudyDay, studyDayOf } from '#study/scheduling/study-day.ts';
import { type Collection, type StudyRows, collectionOf } from './collection.ts';
import { cardsToRetry, countDueCards, countOfDue } from './due-cards.ts';
import { type Offer, dayOffers } from './offers.ts';
import { planOf } from './day-plan.ts';
import { isStudied } from './recent-days.ts';
import { findRedo } from './redo.ts';
import { queueOf } from './review.ts';
import { type DayPlan, dayPlan } from './tasks.ts';

/** Everything that a returning learner sees. It arrives in one piece, so that nothing moves while the page loads. */
export interface Day {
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
  readonly offers: readonly Offer[];
  /** How many texts have versions that the learner has to choose from. */
  readonly openChoices: number;
}

/** A learner may also begin with cards of their own, or with a deadline. */
export function hasBegun({ sections, checks, days, concepts, ownDeck, settings }: StudyRows, now: Instant): boolean {
  const hasStudied = [sections, checks, concepts].some((rows) => rows.length > 0) || days.some(isStudied);
  return hasStudied || ownDeck !== undefined || settings.readyBy >= studyDayOf(now);
}

interface DaySources extends Pick<Day, 'modules'> {
  readonly deck: Deck | null;
  readonly rows: StudyRows;
  readonly index: PuzzleIndex | null;
  readonly now: Instant;
}

export function dayOf({ modules, rows, deck, index, now }: DaySources): Day {
  const { days, settings, prompts } = rows;
  const today = studyDayOf(now);
  const collection = deck && collectionOf(deck, rows, today);
  const plan = collection
    ? planOf(collection)
    : dayPlan({ modules, standing: rows, days, settings, cards: null, hasOwnCards: false, now });
  const left = cardsLeft(collection, plan);
  const puzzles = index?.puzzles ?? [];
  const unsolved = puzzles.filter((puzzle) => !puzzleProgress(puzzle, rows.puzzles).isSolved);
  const outage = outageOfWeek(deck?.incidents ?? [], prompts, today);
  const redo = collection ? findRedo(collection) : undefined;
  const offers = dayOffers({ modules, standing: rows, days, now, plan, newCards: left.fresh, unsolved, outage, redo });
  const isDone = collection !== null && plan.open.length === 0 && (plan.tasks.length > 0 || left.due > 0);
  return { today, modules, puzzles, rows, plan, collection, isDone, left, offers, openChoices: 0 };
}

/** New cards wait behind the due ones, so they only count once none is due. */
function cardsLeft(collection: Collection | null, { open }: DayPlan): Day['left'] {
  const toRetry = collection ? cardsToRetry(collection).length : 0;
  if (!collection || open.some(({ kind }) => kind === 'review')) return { due: 0, fresh: 0, toRetry };
  const { entries, due } = queueOf(collection);
  return { due: countDueCards(collection), fresh: countOfDue(due) > 0 ? 0 : entries.length, toRetry };
}
