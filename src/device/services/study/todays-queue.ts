/**
 * Puts today's review together from the learner's progress and the deck. It holds every card that fits in the day,
 * and `planned-day.ts` says how many of them the day asks for.
 */
import { ok, type Result } from '#base/result.ts';
import type { Deck, DeckCard } from '#content/compiled.ts';
import { isOwnCardId, keyOfOwnCard } from '#content/own-cards/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import type { Settings } from '#progress/log/settings.ts';
import type { CardRow, MissedQuestion } from '#progress/projections/rows.ts';
import { isBackFromPause, isShortDay } from '#progress/planning/recent-days.ts';
import { isWeekly, lastReviewDay, reviewMinutesOn } from '#progress/planning/weekly-review.ts';
import { isImpossible, isBuried, isDueBy } from '#scheduling/next-day.ts';
import { dueOwnCards, roomForOwnCards } from '#scheduling/own-cards-today.ts';
import { forgettingRatio } from '#scheduling/own-forgetting.ts';
import { isDueOn, type QueuedCard, reviewQueue, slotsOf } from '#scheduling/queue.ts';
import { hasTimeForCard, minutesForCards, SECONDS_PER_CARD } from '#scheduling/review-time.ts';
import { studyDayOf, type StudyDay } from '#scheduling/study-day.ts';
import type { StorageError } from '#storage/progress-store.ts';
import { returningQuestions, withReturning, withReturningPlaced } from './missed-questions.ts';
import { newCardsOfDay } from './new-cards-of-day.ts';
import { importedDueDays, ownCardsIn, rowsByCard } from './own-deck.ts';
import { type CardsRead, readStudyRows, type StudyRows } from './study-rows.ts';
import type { Services } from '../services.ts';

export interface TodaysQueue {
  readonly entries: readonly QueuedCard[];
  /** Questions from earlier days that are asked in place of their cards. */
  readonly missed: readonly MissedQuestion[];
  /** Whether any card that was begun is due, even if there is no room for it. */
  readonly hasDue: boolean;
  /** The new cards that the day would have room for if only the wanted ones were new. */
  readonly newAmong: (isWanted: (card: string) => boolean) => readonly string[];
  /** How many more new cards a deadline wants today and has time for, once their sections are read. */
  readonly stillToTeach: number;
  /** The cards that were put off until tomorrow. They keep their places in the day, so that no others come instead. */
  readonly postponed: readonly CardRow[];
  /** How long the review takes, in minutes, rounded up. */
  readonly minutes: number;
  /** What is left of the day's minutes. */
  readonly leftMs: number;
  /** The learner's `forgettingRatio`. */
  readonly forgetting: number;
  /** The course's cards that are still new. Optional ones only count once the learner has chosen them. */
  readonly toStart: readonly string[];
  /** How many of those "Ready by" applies to, and how many such cards were introduced today. */
  readonly toLearn: number;
  readonly introducedToday: number;
  /** The ids of the learner's own cards, and of those among them that are still new. Their texts are not read. */
  readonly ownCards: readonly string[];
  readonly ownToStart: () => readonly string[];
  readonly ownDeck: StudyRows['ownDeck'];
  readonly deck: Deck;
  /** The cards of the course. */
  readonly cards: ReadonlyMap<string, DeckCard>;
  /** The rows of the course's cards and of the learner's own, as far as they were read. */
  readonly rows: ReadonlyMap<string, CardRow>;
  readonly today: StudyDay;
  /** Cards that became due after this day wait for the next weekly review. It is today for everybody else. */
  readonly dueBy: StudyDay;
  readonly settings: Settings;
  /** What the queue was made from, so that the queue of a later day can be made from the same. */
  readonly studyRows: StudyRows;
  /** Set if the entries come only from the cards that a filter of the list of cards has found. */
  readonly filter?: {
    readonly query: string;
    /** The page that the review leads back to. */
    readonly origin: { readonly path: string; readonly name: string };
    readonly ids: ReadonlySet<string>;
    /** Whether the entries use up what is left of the day's new cards. */
    readonly isAtLimit: boolean;
    /** False if the entries go beyond what the day asks for. */
    readonly isShareOfToday: boolean;
  };
}

export async function todaysQueue(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
  cards?: CardsRead,
): Promise<Result<TodaysQueue, StorageError>> {
  const [deck, rows] = await Promise.all([services.content.deck(), readStudyRows(services, cards)]);
  return rows.ok ? ok(queueOfDay(deck, rows.value, studyDayOf(services.clock.now()))) : rows;
}

/** What "Study more" asks: the rest of the day's queue or, if that's empty, the due cards for as many minutes again. */
export const queueForMore = (queue: TodaysQueue): TodaysQueue =>
  queue.entries.length > 0 ? queue : queueOfDay(queue.deck, queue.studyRows, queue.today, { isExtra: true });

/** An extra queue has the day's minutes once more and no new cards, and does not wait for a weekly review. */
export function queueOfDay(deck: Deck, studyRows: StudyRows, today: StudyDay, { isExtra = false } = {}): TodaysQueue {
  const { ownDeck, cardRows, days, practice } = studyRows;
  const settings = { ...studyRows.settings, reviewMinutesPerDay: reviewMinutesOn(studyRows.settings, today) };
  const dueBy = isExtra ? today : lastReviewDay(settings, today);
  const cards = new Map(deck.cards.map((card) => [card.id, card]));
  const ownCards = ownCardsIn(ownDeck);
  const rows = rowsByCard(cardRows, ownCards);
  const missed = returningQuestions(practice?.missed ?? [], rows, today).filter(
    ({ card, day }) => day < dueBy && cards.has(card),
  );
  const returning = new Set(missed.map(({ card }) => card));
  const studied = days.filter(({ graded, day }) => graded > 0 && !isImpossible(day, today)).map(({ day }) => day);
  const spent = isExtra ? undefined : days.find(({ day }) => day === today);
  const spentMsToday = spent?.reviewMs ?? 0;
  const leftMs = settings.reviewMinutesPerDay * 60_000 - spentMsToday;
  const ownRows = [...rows.values()].filter(({ card, isOnlyImported }) => isOwnCardId(card) && !isOnlyImported);
  const courseRows = deck.cards.flatMap(({ id }) => rows.get(id) ?? []);
  const postponed = [...courseRows, ...ownRows].filter(
    (row) => isBuried(row.buriedUntil, today) && row.lastDay !== today,
  );
  const cardMs = SECONDS_PER_CARD * 1000;
  const time = {
    settings,
    // Quick answers do not make room for more cards, or a finished review would fill up again.
    spentMsToday: Math.max(spentMsToday, (spent?.graded ?? 0) * cardMs) + (isExtra ? 0 : postponed.length * cardMs),
    secondsPerCard: SECONDS_PER_CARD,
  };
  const imported = importedDueDays({ ownDeck, rows });
  const own = dueOwnCards({ rows: ownRows, imported, textOf: keyOfOwnCard }, today, slotsOf(time));
  const mostOwn = Math.min(settings.newCardsPerDay, slotsOf(time) - own.due.length);
  const postponedNew = postponed.filter(({ card, memory, major }) => !memory || major < majorOf(cards.get(card) ?? {}));
  const { busyTexts } = own;
  const fresh = newCardsOfDay({ deck, studyRows, rows, today, postponedNew, ownRows, mostOwn, busyTexts });
  const ofCourse = withReturning(courseRows, returning, rows).filter(
    (row) => row.major === majorOf(cards.get(row.card) ?? {}) && isDueBy(row, dueBy, today),
  );
  const ownWaiting = own.due.filter((row) => isDueBy(row, dueBy, today));
  const hasDue = [...ofCourse, ...ownWaiting].some((row) => isDueOn(row, today));
  // A weekly review that's done late keeps its new cards after the last due one.
  const wasDue = (row: CardRow): boolean => row.reviewDay === today && (row.firstReview?.dueDay ?? today) <= dueBy;
  const isRestDay = dueBy < today && !hasDue && !cardRows.some(wasDue);
  const newCards = isExtra || isRestDay ? [] : fresh.among(() => true);
  const newOwn = newCards.filter(isOwnCardId);
  const ownRoom = roomForOwnCards({
    wholeDay: slotsOf({ ...time, spentMsToday: 0 }),
    left: slotsOf(time),
    courseDone: isExtra ? 0 : courseRows.filter((row) => row.lastDay === today || postponed.includes(row)).length,
    courseWaiting: ofCourse.filter((row) => isDueOn(row, today)).length + newCards.length - newOwn.length,
  });
  const ownDue = ownWaiting.slice(0, ownRoom);
  // The queue leaves out every card that is not in its deck.
  const ownInQueue = [...ownDue.map(({ card }) => card), ...newOwn]
    .slice(0, ownRoom)
    .map((id) => ({ id, concept: id }));

  const mostEarly = isShortDay(days, settings, today) ? 0 : fresh.mostEarly;
  const queue = reviewQueue({
    ...time,
    cards: [...ofCourse, ...ownDue],
    newCards,
    earlyCards: newCards.filter((card) => cards.has(card)).slice(0, mostEarly),
    deck: { ...deck, cards: [...deck.cards, ...ownInQueue] },
    settings: { ...settings, newCardsPerDay: newCards.length },
    today,
    introducedToday: 0,
    lastStudyDay: studied.length > 0 ? Math.max(...studied) : null,
  });
  const isBack = isBackFromPause(days, today, isWeekly(settings, today));
  const entries = hasTimeForCard(leftMs) ? withReturningPlaced(queue, returning, isBack) : [];
  const forgetting = forgettingRatio(cardRows);
  return {
    entries,
    missed,
    hasDue,
    newAmong: fresh.among,
    stillToTeach: Math.min(fresh.stillToTeach, slotsOf(time) - entries.length),
    postponed,
    minutes: minutesForCards(entries.length),
    leftMs,
    forgetting,
    toStart: fresh.toStart,
    toLearn: fresh.toLearn,
    introducedToday: fresh.introducedToday,
    ownCards,
    ownToStart: () => ownCards.filter((id) => fresh.isNew(id)),
    ownDeck,
    deck,
    cards,
    rows,
    today,
    dueBy,
    settings: studyRows.settings,
    studyRows,
  };
}
