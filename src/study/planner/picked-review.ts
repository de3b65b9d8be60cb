/**
 * A *picked* review asks a few chosen cards whether or not they're due, and its grades count as usual. It practises the
 * weakest ideas, or the cards that a concept still needs.
 */
import { isCardLearned, isCardStarted } from '#study/progress/mastery/cards-part.ts';
import { computeMastery } from '#study/progress/mastery/mastery.ts';
import { listCardsToRefresh } from '#study/progress/mastery/refresh.ts';
import { countDaysSinceGrade } from '#study/scheduling/card-schedule.ts';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';
import { recallProbability } from '#study/scheduling/forgetting-curve.ts';
import { type Collection, isCardRowCurrent } from './collection.ts';
import { getOpenMisses } from './missed-questions.ts';
import { type Review, getForgettingRatio } from './review.ts';
import { type WeakIdea, findCaseToRetry } from './weak-ideas.ts';

export const PICKED_REVIEW_MINUTES = 5;
/** This leaves time for retries, and for questions, which take longer than cards. */
const MAX_CARDS = 12;

export type IdeasPractice = { readonly cards: readonly string[] } | { readonly caseId: string };

/** Returns cards to practise or else a case to retry. There's neither once every miss has been practised today. */
export function findIdeasPractice(collection: Collection, ideas: readonly WeakIdea[]): IdeasPractice | undefined {
  const cards = pickCardsForIdeas(collection, ideas);
  if (cards.length > 0) return { cards };
  const sectionIds = ideas.map(({ section }) => section.id);
  const missedCase = findCaseToRetry(collection, sectionIds);
  return missedCase && { caseId: missedCase.id };
}

/**
 * Picks the ideas' misses that haven't been reviewed today, taking turns. If there are any, it fills the time with the
 * ideas' other cards that are likeliest to be forgotten.
 */
export function pickCardsForIdeas(collection: Collection, ideas: readonly WeakIdea[]): readonly string[] {
  const { deck, rows, today } = collection;
  // Today's misses go last, because a right answer can't clear them yet.
  const missedIds = ideas
    .flatMap(({ misses }) => misses.filter(({ kind }) => kind !== 'case').map((miss, turn) => ({ ...miss, turn })))
    .filter(({ id }) => rows.get(id)?.reviewDay !== today)
    .sort((a, b) => Number(a.day === today) - Number(b.day === today) || a.turn - b.turn)
    .map(({ id }) => id);
  if (missedIds.length === 0) return [];
  const otherIds = deck.cards
    .filter((card) => ideas.some(({ section }) => section.id === card.section))
    .flatMap(({ id }) => {
      const row = rows.get(id);
      if (!row?.memory || row.isSuspended || row.lastDay === today || !isCardRowCurrent(collection, row)) return [];
      return { id, recall: recallProbability(row.memory, countDaysSinceGrade(row, today)) };
    })
    .sort((a, b) => a.recall - b.recall)
    .map(({ id }) => id);
  return [...new Set([...missedIds, ...otherIds])].slice(0, MAX_CARDS);
}

/**
 * Picks the concept's cards that need a refresh if it's flagged, or else its started main cards that aren't learned yet.
 * It leaves out those that were answered today, because only a day's first answer counts.
 */
export function pickCardsForConcept(collection: Collection, conceptId: string): readonly string[] {
  const { deck, rows, today } = collection;
  const cards = deck.cards.filter(({ keyConcept }) => keyConcept === conceptId);
  const isFlagged = computeMastery(collection).some(
    ({ concept, needsRefresh }) => needsRefresh && concept.id === conceptId,
  );
  const unlearnedRows = selectMeasuredCards(cards).flatMap((card) => {
    const row = rows.get(card.id);
    return row && !row.isSuspended && isCardStarted(card, row) && !isCardLearned(row) ? row : [];
  });
  return (isFlagged ? listCardsToRefresh(cards, rows, today) : unlearnedRows)
    .filter(({ lastDay }) => lastDay !== today)
    .slice(0, MAX_CARDS)
    .map(({ card }) => card);
}

/** The IDs come from a link, so any that aren't active cards of the course are left out. */
export function buildPickedReview(collection: Collection, cardIds: readonly string[]): Review {
  const { cards, rows } = collection;
  const ids = [...new Set(cardIds)].filter((id) => cards.has(id) && !rows.get(id)?.isSuspended);
  return {
    entries: ids.map((card) => ({ card, isNew: !rows.get(card)?.memory })),
    missed: getOpenMisses(collection).filter(({ card }) => ids.includes(card)),
    leftMs: PICKED_REVIEW_MINUTES * 60_000,
    forgetting: getForgettingRatio(collection),
  };
}
