/**
 * The review of one deck, tag or any other filter of the list of cards. As a deck in Anki, it has the day's minutes and
 * the day's number of new cards for itself. Its grades are ordinary ones, so Today counts them afterwards.
 */
import { ok, type Result } from '#base/result.ts';
import { isOwnCardId, keyOfOwnCard } from '#content/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import { dueOwnCards } from '#scheduling/own-cards-today.ts';
import { reviewQueue, slotsOf } from '#scheduling/queue.ts';
import { SECONDS_PER_CARD } from '#scheduling/review-time.ts';
import type { Services } from '#services/services.ts';
import { returningQuestions, withReturning } from '#services/study/missed-questions.ts';
import { narrowedQueue } from '#services/study/narrowed-queue.ts';
import { importedDueDays, newOwnCards } from '#services/study/own-deck.ts';
import type { StorageError } from '#services/study/progress-service.ts';
import { todaysQueue, type TodaysQueue } from '#services/study/todays-queue.ts';
import { type CardFilter, filterCards, filterOfQuery, queryOfFilter } from './card-filter.ts';
import { type CardList, readCardList } from './card-list.ts';
import { deckOf } from './study-card.ts';

/** `query` is that of the list of cards. If it names no filter, this is the day's usual queue. */
export async function readFilteredQueue(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
  query: string,
): Promise<Result<TodaysQueue, StorageError>> {
  const filter = filterOfQuery(query);
  if (queryOfFilter(filter) === '') return todaysQueue(services);
  const list = await readCardList(services);
  if (!list.ok) return list;
  return ok(filteredQueue(list.value, filter));
}

export function filteredQueue(list: CardList, filter: CardFilter, found = filterCards(list, filter)): TodaysQueue {
  const whole = list.queue;
  const ids = new Set(found.filter(({ isDeleted }) => !isDeleted).map(({ card }) => card.id));
  const part = narrowedQueue(whole, ids);
  const { rows, cards, deck, settings, today, ownDeck, missed } = part;
  const time = { settings, spentMsToday: 0, secondsPerCard: SECONDS_PER_CARD };
  const studied = [...rows.values()].filter(({ isOnlyImported }) => !isOnlyImported);
  const ownRows = studied.filter(({ card }) => isOwnCardId(card));
  const own = dueOwnCards(
    { rows: ownRows, imported: importedDueDays(part), textOf: keyOfOwnCard },
    today,
    slotsOf(time),
  );
  const returning = new Set(returningQuestions(missed, rows, today).map(({ card }) => card));
  const ofCourse = withReturning(studied, returning, rows).filter(
    ({ card, major }) => cards.has(card) && major >= majorOf(cards.get(card) ?? {}),
  );
  const unseen = new Set(whole.ownToStart());
  // The course decides which of its cards are ready to be introduced.
  const newOfCourse = whole.entries.filter(({ card, isNew }) => isNew && ids.has(card) && cards.has(card));
  const newOwn = newOwnCards(ownDeck, today, settings.newCardsPerDay, (card) => unseen.has(card), own.busyTexts);
  const ownInQueue = [...own.due.map(({ card }) => card), ...newOwn].map((id) => ({ id, concept: id }));
  const introducedToday = countIntroduced(list, filter, ids);
  const entries = reviewQueue({
    ...time,
    cards: [...ofCourse, ...own.due],
    newCards: [...newOfCourse.map(({ card }) => card), ...newOwn],
    deck: { ...deck, cards: [...deck.cards, ...ownInQueue] },
    today,
    introducedToday,
    lastStudyDay: null,
  });
  const isAtLimit = introducedToday + entries.filter(({ isNew }) => isNew).length >= settings.newCardsPerDay;
  return {
    ...whole,
    entries,
    missed,
    dueBy: today,
    leftMs: settings.reviewMinutesPerDay * 60_000,
    filter: { query: queryOfFilter(filter), ids, isAtLimit },
  };
}

/**
 * How many of today's new cards count against this review. The limit belongs to a tag, an import or a part of the course,
 * so a search or a state that narrows it starts no count of its own, and the whole deck of every card that is found counts.
 */
function countIntroduced(list: CardList, filter: CardFilter, found: ReadonlySet<string>): number {
  const { cards, queue } = list;
  const introduced = cards.filter(({ card }) => queue.rows.get(card.id)?.introducedDay === queue.today);
  const inScope = new Set(filterCards({ ...list, cards: introduced }, { ...filter, q: '', show: '' }));
  const outside = introduced.filter((listed) => !inScope.has(listed));
  // This runs for each key that is typed into the search, and naming the decks of thousands of cards is slow.
  if (outside.length === 0) return inScope.size;
  const deckKeyOf = ({ card }: CardList['cards'][number]): string =>
    isOwnCardId(card.id) ? `own ${deckOf(card)}` : '';
  const decks = new Set(cards.filter(({ card }) => found.has(card.id)).map(deckKeyOf));
  return inScope.size + outside.filter((listed) => decks.has(deckKeyOf(listed))).length;
}
