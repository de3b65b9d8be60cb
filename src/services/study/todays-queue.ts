/**
 * Puts today's review together from the learner's progress and the deck. The screen Today counts its cards, and the
 * screen Review asks them.
 */
import { ok, type Result } from '#base/result.ts';
import type { Deck, DeckCard } from '#content/compiled.ts';
import { majorOf } from '#content/revision.ts';
import type { Settings } from '#progress/settings.ts';
import { isPassed } from '#progress/next-step.ts';
import type { CardRow, MissedQuestion } from '#progress/rows.ts';
import { isImpossible, isBuried } from '#scheduling/next-day.ts';
import { forgettingRatio } from '#scheduling/own-forgetting.ts';
import { type QueuedCard, reviewQueue } from '#scheduling/queue.ts';
import { newCardsOn } from '#scheduling/ready-by.ts';
import { hasTimeForCard, SECONDS_PER_CARD } from '#scheduling/review-time.ts';
import { studyDayOf, type StudyDay } from '#scheduling/study-day.ts';
import type { StorageFault } from '#storage/progress-store.ts';
import { returningFirst, returningQuestions, withReturning } from './missed-questions.ts';
import { readSettings } from './settings.ts';
import type { Services } from '../services.ts';

export interface TodaysQueue {
  readonly entries: readonly QueuedCard[];
  /** Questions from earlier days that are asked first, in place of their cards. */
  readonly missed: readonly MissedQuestion[];
  /** How long the review takes, in minutes, rounded up. */
  readonly minutes: number;
  /** What is left of the day's minutes. */
  readonly leftMs: number;
  /** The learner's `forgettingRatio`. */
  readonly forgetting: number;
  /** How many cards are still new. Those of a deeper section only count once the learner has chosen them. */
  readonly toLearn: number;
  readonly introducedToday: number;
  readonly deck: Deck;
  readonly cards: ReadonlyMap<string, DeckCard>;
  readonly rows: ReadonlyMap<string, CardRow>;
  readonly today: StudyDay;
  readonly settings: Settings;
}

/** The most due cards that a review can choose from. They would take eleven hours, so nobody needs more. */
const MOST_DUE = 2_000;

export async function todaysQueue(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
): Promise<Result<TodaysQueue, StorageFault>> {
  const { content, progress, clock } = services;
  const today = studyDayOf(clock.now());
  const [deck, settings, due, cardRows, sections, concepts, puzzles, days, checks, practice] = await Promise.all([
    content.deck(),
    readSettings(progress),
    progress.dueCards(today, MOST_DUE),
    progress.rows('card'),
    progress.rows('section'),
    progress.rows('concept'),
    progress.rows('puzzle'),
    progress.rows('day'),
    progress.rows('check'),
    progress.row('practice', 'all'),
  ]);
  if (!due.ok) return due;
  if (!cardRows.ok) return cardRows;
  if (!sections.ok) return sections;
  if (!concepts.ok) return concepts;
  if (!puzzles.ok) return puzzles;
  if (!days.ok) return days;
  if (!checks.ok) return checks;
  if (!practice.ok) return practice;

  const cards = new Map(deck.cards.map((card) => [card.id, card]));
  const rows = new Map(cardRows.value.map((row) => [row.card, row]));
  const readSections = new Set(sections.value.filter(({ isRead }) => isRead).map(({ section }) => section));
  const keptConcepts = new Set(concepts.value.filter(({ isKept }) => isKept).map(({ concept }) => concept));
  const cardsFromPuzzles = new Set(puzzles.value.flatMap((puzzle) => puzzle.cards));
  const isNew = (card: DeckCard) => {
    const row = rows.get(card.id);
    if (!row) return true;
    const isHidden = row.isSuspended || isBuried(row.buriedUntil, today);
    return !isHidden && (row.memory === null || row.major < majorOf(card));
  };
  const isStudied = (card: DeckCard) =>
    (card.section !== undefined && readSections.has(card.section)) ||
    keptConcepts.has(card.concept) ||
    cardsFromPuzzles.has(card.id) ||
    (rows.get(card.id)?.major ?? 0) > 0;
  const passed = new Set(checks.value.map(({ module }) => module).filter((id) => isPassed(checks.value, id)));
  const isTestedOut = (card: DeckCard) => card.section !== undefined && !card.isDeeper && passed.has(card.module);
  const missed = returningQuestions(practice.value?.missed ?? [], rows, today);
  const returning = new Set(missed.map(({ card }) => card));
  const studied = days.value.filter(({ graded, day }) => graded > 0 && !isImpossible(day, today)).map(({ day }) => day);
  // These cards were graded while a clock was ahead. `dueCards` does not return them, because their due days are too
  // late.
  const gradedAhead = cardRows.value.filter(
    ({ lastDay, dueDay }) => isImpossible(lastDay, today) && (dueDay ?? 0) > today,
  );
  const todaysRow = days.value.find(({ day }) => day === today);
  const introducedToday = todaysRow?.introduced ?? 0;
  const spentMsToday = todaysRow?.reviewMs ?? 0;
  const leftMs = settings.reviewMinutesPerDay * 60_000 - spentMsToday;
  const unseen = deck.cards.filter(isNew);
  const toLearn = unseen.filter((card) => !card.isDeeper || isStudied(card)).length;
  const newCardsPerDay = newCardsOn(today, toLearn + introducedToday, settings);

  const queue = reviewQueue({
    cards: withReturning([...due.value, ...gradedAhead], returning, rows).filter((row) => {
      const card = cards.get(row.card);
      return card !== undefined && row.major >= majorOf(card);
    }),
    // What the learner is reading now comes before what they knew already.
    newCards: [...new Set([...unseen.filter(isStudied), ...unseen.filter(isTestedOut)])].map(({ id }) => id),
    deck,
    settings: { ...settings, newCardsPerDay },
    today,
    introducedToday,
    // Quick answers do not make room for more cards, or a finished review would fill up again.
    spentMsToday: Math.max(spentMsToday, (todaysRow?.graded ?? 0) * SECONDS_PER_CARD * 1000),
    lastStudyDay: studied.length > 0 ? Math.max(...studied) : null,
    secondsPerCard: SECONDS_PER_CARD,
  });
  const entries = hasTimeForCard(leftMs) ? returningFirst(queue, returning) : [];
  const forgetting = forgettingRatio(cardRows.value);
  const minutes = Math.ceil((entries.length * SECONDS_PER_CARD) / 60);
  return ok({
    entries,
    missed,
    minutes,
    leftMs,
    forgetting,
    toLearn,
    introducedToday,
    deck,
    cards,
    rows,
    today,
    settings,
  });
}
