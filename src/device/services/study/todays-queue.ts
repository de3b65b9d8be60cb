/**
 * Puts today's review together from the learner's progress and the deck. The screen Today counts its cards, and the
 * screen Review asks them.
 */
import { ok, type Result } from '#base/result.ts';
import type { Deck, DeckCard } from '#content/compiled.ts';
import { isOwnCardId, keyOfOwnCard } from '#content/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import type { Settings } from '#progress/settings.ts';
import { isTaught } from '#progress/played-steps.ts';
import type { CardRow, MissedQuestion } from '#progress/rows.ts';
import { isBackFromPause } from '#progress/recent-days.ts';
import { isWeekly, lastReviewDay, reviewMinutesOn } from '#progress/weekly-review.ts';
import { newCardsToday } from '#scheduling/new-cards.ts';
import { isImpossible, isBuried, isDueBy } from '#scheduling/next-day.ts';
import { dueOwnCards, roomForOwnCards } from '#scheduling/own-cards-today.ts';
import { forgettingRatio } from '#scheduling/own-forgetting.ts';
import { isDueOn, type QueuedCard, reviewQueue, slotsOf } from '#scheduling/queue.ts';
import { newCardsOn } from '#scheduling/ready-by.ts';
import { hasTimeForCard, minutesForCards, SECONDS_PER_CARD } from '#scheduling/review-time.ts';
import { studyDayOf, type StudyDay } from '#scheduling/study-day.ts';
import type { StorageError } from '#storage/progress-store.ts';
import { cardsOfConcept } from '#services/cards/cards-of-concept.ts';
import { returningQuestions, withReturning, withReturningPlaced } from './missed-questions.ts';
import { importedDueDays, newOwnCards, ownCardsIn, rowsByCard } from './own-deck.ts';
import { type CardsRead, readStudyRows, type StudyRows } from './study-rows.ts';
import type { Services } from '../services.ts';

export interface TodaysQueue {
  readonly entries: readonly QueuedCard[];
  /** Questions from earlier days that are asked in place of their cards. */
  readonly missed: readonly MissedQuestion[];
  /** Whether any card that was begun is due, even if there is no room for it. */
  readonly hasDue: boolean;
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
  };
}

export async function todaysQueue(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
  cards?: CardsRead,
): Promise<Result<TodaysQueue, StorageError>> {
  const [deck, rows] = await Promise.all([services.content.deck(), readStudyRows(services, cards)]);
  return rows.ok ? ok(queueOfDay(deck, rows.value, studyDayOf(services.clock.now()))) : rows;
}

/** For a learner who wants to go on: what is left of today's review, or else the due cards for as many minutes again. */
export async function queueForGoingOn(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
): Promise<Result<TodaysQueue, StorageError>> {
  const [deck, rows] = await Promise.all([services.content.deck(), readStudyRows(services)]);
  if (!rows.ok) return rows;
  const today = studyDayOf(services.clock.now());
  const rest = queueOfDay(deck, rows.value, today);
  if (rest.entries.length > 0) return ok(rest);
  return ok(queueOfDay(deck, rows.value, today, { isExtra: true }));
}

/** An extra queue has the day's minutes once more and no new cards, and does not wait for a weekly review. */
export function queueOfDay(deck: Deck, studyRows: StudyRows, today: StudyDay, { isExtra = false } = {}): TodaysQueue {
  const { ownDeck, cardRows, sections, played, concepts, puzzles, days, passed, practice } = studyRows;
  const settings = { ...studyRows.settings, reviewMinutesPerDay: reviewMinutesOn(studyRows.settings, today) };
  const dueBy = isExtra ? today : lastReviewDay(settings, today);
  const cards = new Map(deck.cards.map((card) => [card.id, card]));
  const ownCards = ownCardsIn(ownDeck);
  const rows = rowsByCard(cardRows, ownCards);
  const readSections = new Set(sections.filter(({ isRead }) => isRead).map(({ section }) => section));
  const kept = new Set(concepts.filter(({ isKept }) => isKept).flatMap(({ concept }) => cardsOfConcept(deck, concept)));
  const cardsFromPuzzles = new Set(puzzles.flatMap((puzzle) => puzzle.cards));
  const isNew = (id: string, major = 1) => {
    const row = rows.get(id);
    if (!row) return !ownDeck?.imported?.dueDays.has(id) && !ownDeck?.imported?.suspended.has(id);
    const isHidden = row.isSuspended || isBuried(row.buriedUntil, today);
    return !isHidden && (row.memory === null || row.major < major);
  };
  const isStudied = (card: DeckCard) =>
    isTaught(card, readSections, played) ||
    kept.has(card) ||
    cardsFromPuzzles.has(card.id) ||
    (rows.get(card.id)?.major ?? 0) > 0;
  const isTestedOut = (card: DeckCard) => card.section !== undefined && !card.isDeeper && passed.has(card.module);
  const missed = returningQuestions(practice?.missed ?? [], rows, today).filter(({ day }) => day < dueBy);
  const returning = new Set(missed.map(({ card }) => card));
  const studied = days.filter(({ graded, day }) => graded > 0 && !isImpossible(day, today)).map(({ day }) => day);
  const todaysRow = days.find(({ day }) => day === today);
  const spent = isExtra ? undefined : todaysRow;
  const spentMsToday = spent?.reviewMs ?? 0;
  const leftMs = settings.reviewMinutesPerDay * 60_000 - spentMsToday;
  const unseen = deck.cards.filter((card) => isNew(card.id, majorOf(card)));
  const toStart = unseen.filter((card) => !card.isDeeper || isStudied(card));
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
  const mostNewOwn = Math.min(settings.newCardsPerDay, slotsOf(time) - own.due.length);

  const isPlanned = ({ module }: DeckCard) => [module, ''].includes(settings.readyByModule);
  const postponedNew = postponed.filter(({ card, memory, major }) => !memory || major < majorOf(cards.get(card) ?? {}));
  const isOfToday = (row: CardRow | undefined) => row && (row.introducedDay === today || postponedNew.includes(row));
  const ownToday = ownRows.filter(isOfToday).length;
  const courseToday = Math.max(0, (todaysRow?.introduced ?? 0) + postponedNew.length - ownToday);
  const unplannedToday = deck.cards.filter((card) => !isPlanned(card) && isOfToday(rows.get(card.id))).length;
  const introducedToday = Math.max(0, courseToday - unplannedToday);
  const toLearn = toStart.filter(isPlanned).length;
  const hasPlan = settings.readyBy >= today;
  const isOptionalOfKept = (card: DeckCard): boolean =>
    kept.has(card) && card.isDeeper === true && !isTaught(card, readSections, played);
  const ofStudy = unseen.filter(isStudied);
  // What the learner is reading now comes before what they knew already, and a kept concept begins with its main cards.
  const available = [
    ...new Set([...ofStudy.filter((card) => !isOptionalOfKept(card)), ...ofStudy, ...unseen.filter(isTestedOut)]),
  ];
  const idsOf = (inPlan: boolean) =>
    available.filter((card) => (hasPlan && isPlanned(card)) === inPlan).map(({ id }) => id);
  const offeredCards = newCardsToday(
    {
      planned: {
        cards: idsOf(true),
        introducedToday: hasPlan ? introducedToday : 0,
        perDay: newCardsOn(today, toLearn + introducedToday, settings),
      },
      course: { cards: idsOf(false), introducedToday: hasPlan ? unplannedToday : courseToday },
      own: { cards: newOwnCards(ownDeck, today, mostNewOwn, isNew, own.busyTexts), introducedToday: ownToday },
    },
    settings.newCardsPerDay,
  );
  const ofCourse = withReturning(courseRows, returning, rows).filter(
    (row) => row.major >= majorOf(cards.get(row.card) ?? {}) && isDueBy(row, dueBy, today),
  );
  const ownWaiting = own.due.filter((row) => isDueBy(row, dueBy, today));
  const hasDue = [...ofCourse, ...ownWaiting].some((row) => isDueOn(row, today));
  const isRestDay = dueBy < today && !hasDue;
  const newCards = isExtra || isRestDay ? [] : offeredCards;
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

  const queue = reviewQueue({
    ...time,
    cards: [...ofCourse, ...ownDue],
    newCards,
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
    postponed,
    minutes: minutesForCards(entries.length),
    leftMs,
    forgetting,
    toStart: toStart.map(({ id }) => id),
    toLearn,
    introducedToday,
    ownCards,
    ownToStart: () => ownCards.filter((id) => isNew(id)),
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
