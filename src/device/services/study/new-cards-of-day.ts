/** Works out which cards are still new, and which of them a day has room for. */
import type { Deck, DeckCard } from '#content/compiled.ts';
import { majorOf } from '#content/revision.ts';
import { deadlinePace, sharePerVisit, visitsLeft } from '#progress/planning/deadline-pace.ts';
import type { CardRow } from '#progress/projections/rows.ts';
import { reviewMinutesOn } from '#progress/planning/weekly-review.ts';
import { newCardsToday } from '#scheduling/new-cards.ts';
import { isBuried } from '#scheduling/next-day.ts';
import type { StudyDay } from '#scheduling/study-day.ts';
import { cardSources } from './card-sources.ts';
import { newOwnCards } from './own-deck.ts';
import type { StudyRows } from './study-rows.ts';

/** Even a crowded day starts this many course cards. Otherwise, someone who forgets a lot would never see the rest. */
const EARLY_NEW_CARDS = 2;
/** The review time that can absorb those cards. With a shorter daily limit they come less often, or recall would drop. */
const MINUTES_FOR_EARLY_CARDS = 15;

interface NewCardsRequest {
  readonly deck: Deck;
  readonly studyRows: StudyRows;
  readonly rows: ReadonlyMap<string, CardRow>;
  readonly today: StudyDay;
  /** New cards that were postponed today. They keep their places, so that no others come instead. */
  readonly postponedNew: readonly CardRow[];
  readonly ownRows: readonly CardRow[];
  /** How many own cards fit in the day, and the texts that already have a card in it. */
  readonly mostOwn: number;
  readonly busyTexts: ReadonlySet<string>;
}

interface NewCards {
  readonly isNew: (card: string) => boolean;
  readonly toStart: readonly string[];
  readonly toLearn: number;
  /** How many of the cards that the deadline applies to were introduced today. */
  readonly introducedToday: number;
  /** How many more cards the deadline wants today than have been taught so far. */
  readonly stillToTeach: number;
  /** How many of the course's new cards go before the due ones on a crowded day. */
  readonly mostEarly: number;
  /** The cards that the day would have room for if only the wanted ones were new. */
  readonly among: (isWanted: (card: string) => boolean) => readonly string[];
}

export function newCardsOfDay(request: NewCardsRequest): NewCards {
  const { deck, studyRows, rows, today, postponedNew, ownRows, mostOwn, busyTexts } = request;
  const { ownDeck, days, settings } = studyRows;
  const isNew = (id: string, major = 1): boolean => {
    const row = rows.get(id);
    if (!row) return !ownDeck?.imported?.dueDays.has(id) && !ownDeck?.imported?.suspended.has(id);
    const isHidden = row.major > major || row.isSuspended || isBuried(row.buriedUntil, today);
    return !isHidden && (row.memory === null || row.major < major);
  };
  const unseen = deck.cards.filter((card) => isNew(card.id, majorOf(card)));
  const available = availableCards(unseen, request);
  const toStart = unseen.filter((card) => !card.isDeeper || available.has(card));

  const isPlanned = ({ module }: DeckCard): boolean => [module, ''].includes(settings.readyByModule);
  const isOfToday = (row: CardRow | undefined): boolean =>
    row !== undefined && (row.introducedDay === today || postponedNew.includes(row));
  const ownToday = new Set(ownRows.filter(isOfToday).map(({ card }) => card));
  const introduced = days.find(({ day }) => day === today)?.introduced ?? 0;
  const courseToday = Math.max(0, introduced + postponedNew.length - ownToday.size);
  const unplannedToday = deck.cards.filter((card) => !isPlanned(card) && isOfToday(rows.get(card.id))).length;
  const introducedToday = Math.max(0, courseToday - unplannedToday);

  const hasPlan = settings.readyBy >= today;
  const idsOf = (inPlan: boolean): string[] =>
    [...available].filter((card) => (hasPlan && isPlanned(card)) === inPlan).map(({ id }) => id);
  const [planned, unplanned] = [idsOf(true), idsOf(false)];
  const pace = deadlinePace(settings, days, today);
  const plannedPerDay = (isWanted: (card: string) => boolean): number => {
    const wanted = toStart.filter((card) => isPlanned(card) && (!card.isDeeper || isWanted(card.id)));
    return sharePerVisit(pace, today, wanted.length + introducedToday);
  };
  const among: NewCards['among'] = (isWanted) =>
    newCardsToday(
      {
        planned: {
          cards: planned.filter(isWanted),
          introducedToday: hasPlan ? introducedToday : 0,
          perDay: plannedPerDay(isWanted),
        },
        course: { cards: unplanned.filter(isWanted), introducedToday: hasPlan ? unplannedToday : courseToday },
        own: {
          cards: newOwnCards(ownDeck, today, mostOwn, (id) => isNew(id) && isWanted(id), busyTexts, ownToday),
          introducedToday: ownToday.size,
        },
      },
      settings.newCardsPerDay,
    );
  return {
    isNew,
    toStart: toStart.map(({ id }) => id),
    toLearn: toStart.filter(isPlanned).length,
    introducedToday,
    stillToTeach: hasPlan ? Math.max(0, plannedPerDay(() => true) - introducedToday - planned.length) : 0,
    // A deadline's last visit is the last chance to see a card, so all its new cards go first.
    mostEarly: visitsLeft(pace, today) === 1 ? planned.length : earlyCards(request, courseToday),
    among,
  };
}

function earlyCards({ deck, rows, studyRows, today }: NewCardsRequest, courseToday: number): number {
  const startDays = deck.cards.flatMap(({ id }) => rows.get(id)?.introducedDay ?? []).filter((day) => day < today);
  const minutesSince = (today - Math.max(0, ...startDays)) * reviewMinutesOn(studyRows.settings, today);
  return minutesSince < MINUTES_FOR_EARLY_CARDS ? 0 : Math.max(0, EARLY_NEW_CARDS - courseToday);
}

/** The unseen cards that the learner has been taught, has asked for or has tested out of, in the order they're introduced. */
function availableCards(unseen: readonly DeckCard[], { deck, studyRows, rows }: NewCardsRequest): Set<DeckCard> {
  const { isFromLesson, isKept, isFromPuzzle, isTestedOut } = cardSources(deck, studyRows);
  const studied = unseen.filter(
    (card) => isFromLesson(card) || isKept(card) || isFromPuzzle(card) || (rows.get(card.id)?.major ?? 0) > 0,
  );
  const isOnlyKept = (card: DeckCard): boolean => isKept(card) && card.isDeeper === true && !isFromLesson(card);
  const testedOut = unseen.filter(isTestedOut);
  // What the learner is reading now comes before what they knew already, and a kept concept begins with its main cards.
  return new Set([...studied.filter((card) => !isOnlyKept(card)), ...studied, ...testedOut]);
}
