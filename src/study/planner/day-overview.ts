/**
 * Combines the day's plan with its offers and card counts. The Today screen shows this overview, and the screen at the
 * end of each activity uses it to suggest what to do next.
 */
import type { Deck, ModuleSummary, PuzzleIndex, PuzzleSummary } from '#content/compiled.ts';
import { pickOutageOfWeek } from '#study/progress/course/outages.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { type Instant, type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, type StudyRows, buildCollection } from './collection.ts';
import { listCardsToRetry, countDueCards } from './due-cards.ts';
import { type OfferGroup, listDayOffers } from './offers.ts';
import { type DayPlan, getDayPlan, listDayPractice } from './day-plan.ts';
import { type Practice, listPractice, practiceRules } from './practice-queue.ts';
import { hasStudyActivity } from './recent-days.ts';
import { findRedo } from './redo.ts';
import { getReviewQueue } from './review.ts';
import { findIdeasPractice } from './picked-review.ts';
import { listWeakestIdeas } from './weak-ideas.ts';

/** All the data on a returning learner's Today screen. It's loaded in one go, to avoid layout shifts. */
export interface DayOverview {
  readonly today: StudyDay;
  readonly modules: readonly ModuleSummary[];
  readonly puzzles: readonly PuzzleSummary[];
  readonly rows: StudyRows;
  readonly plan: DayPlan;
  /** `null` if the cards haven't been downloaded yet. In that case, `isDone` is always false. */
  readonly collection: Collection | null;
  /** True if no task is open. A day with no tasks and no due cards counts as empty rather than done. */
  readonly isDone: boolean;
  /**
   * Counts of the remaining cards. `due` and `fresh` (new cards) are what no task requires, so both are 0 while the
   * review task is open.
   */
  readonly remainingCounts: { readonly due: number; readonly fresh: number; readonly toRetry: number };
  /** What Today could suggest. `pickDayOffer` chooses one. */
  readonly offers: readonly OfferGroup[];
  /** The number of writings with conflicting edits for the learner to resolve. The caller fills this in. */
  readonly writingConflictCount: number;
}

/** Whether the learner has started using the app: by studying, adding their own cards or having a current deadline. */
export function hasStartedStudying(
  { sections, checks, days, concepts, ownDeck, settings }: StudyRows,
  now: Instant,
): boolean {
  const hasStudied = [sections, checks, concepts].some((rows) => rows.length > 0) || days.some(hasStudyActivity);
  return hasStudied || ownDeck !== undefined || settings.readyBy >= toStudyDay(now);
}

interface DayOverviewInput extends Pick<DayOverview, 'modules'> {
  readonly deck: Deck | null;
  readonly rows: StudyRows;
  readonly puzzleIndex: PuzzleIndex | null;
  readonly now: Instant;
}

const emptyDeck: Deck = {
  cards: [],
  concepts: [],
  masteryGoals: [],
  lookAlikes: [],
  sources: [],
  tombstones: [],
  questionLinks: {},
  drills: [],
  designs: [],
  incidents: [],
  extraSteps: [],
  cases: [],
  prompts: [],
};

export function buildDayOverview(input: DayOverviewInput): DayOverview {
  const { modules, rows, deck, puzzleIndex, now } = input;
  const today = toStudyDay(now);
  const collection = deck && buildCollection(deck, rows, today);
  // Without the course's cards, the day only has lessons.
  const plan = getDayPlan(collection ?? buildCollection(emptyDeck, { ...rows, ownDeck: undefined }, today));
  const remaining = countRemainingCards(collection, plan);
  const puzzles = puzzleIndex?.puzzles ?? [];
  // What the day asks for, or what the learner has just put off, isn't offered as well.
  const practice = listDayPractice(plan);
  const unsolvedPuzzles = puzzles
    .filter((puzzle) => !computePuzzleProgress(puzzle, rows.puzzles).isSolved)
    .filter(({ id }) => !practice.some((entry) => entry.kind === 'puzzle' && entry.puzzle.id === id));
  const outage = pickOutageOfWeek(deck?.incidents ?? [], rows.prompts, today);
  const redo = collection ? findRedo(collection) : undefined;
  const weakestIdeas = collection ? listWeakestIdeas(collection) : [];
  const offers = listDayOffers({
    modules,
    standing: rows,
    today,
    plan,
    unsolved: unsolvedPuzzles,
    outage,
    redo,
    weakestIdeas: collection && findIdeasPractice(collection, weakestIdeas) ? weakestIdeas : [],
    practice: collection ? findPracticeOffer(collection, plan) : undefined,
  });
  const isDone = collection !== null && plan.open.length === 0 && (plan.tasks.length > 0 || remaining.due > 0);
  return {
    today,
    modules,
    puzzles,
    rows,
    plan,
    collection,
    isDone,
    remainingCounts: remaining,
    offers,
    writingConflictCount: 0,
  };
}

/** Finds an attempt that's half done or, once no practice is planned, the next entry that's due. */
function findPracticeOffer(collection: Collection, plan: DayPlan): Practice | undefined {
  const topics = listDayPractice(plan).map(({ topic }) => topic);
  const entries = listPractice(collection)
    .filter(({ kind }) => practiceRules[kind].isOffered)
    .filter(({ topic, isFinishedToday }) => !isFinishedToday && !topics.includes(topic));
  const hasPlannedPractice = plan.open.some(({ kind }) => kind === 'practice');
  return (
    entries.find(({ answered }) => answered > 0) ??
    entries.find(({ dueDay }) => dueDay <= collection.today && !hasPlannedPractice)
  );
}

/** The queue only has new cards once the review is finished. */
function countRemainingCards(
  collection: Collection | null,
  { open: openTasks }: DayPlan,
): DayOverview['remainingCounts'] {
  const toRetry = collection ? listCardsToRetry(collection).length : 0;
  if (!collection || openTasks.some(({ kind }) => kind === 'review')) return { due: 0, fresh: 0, toRetry };
  return { due: countDueCards(collection), fresh: getReviewQueue(collection).entries.length, toRetry };
}
