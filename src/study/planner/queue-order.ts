/** Orders the cards that have been selected for a review. */
import type { Deck, DeckCard } from '#content/compiled.ts';
import { CARDS_BEFORE_RETRY, type QueuedCard, fitToTime, toRetry } from '#study/scheduling/session.ts';
import type { CardGroups } from './time-budget.ts';
import { type CardWithConcept, interleaveConcepts } from './interleave.ts';

interface ConceptLookup {
  readonly cards: ReadonlyMap<string, Pick<DeckCard, 'concept'>>;
  readonly deck: Pick<Deck, 'lookAlikes'>;
}

/**
 * Interleaves the concepts within each group, and across group boundaries where possible. Each own card counts as a
 * separate concept.
 */
export function interleaveGroups(groups: CardGroups, { cards, deck }: ConceptLookup): readonly QueuedCard[] {
  const lookAlikes = new Map<string, string[]>();
  for (const [a, b] of deck.lookAlikes) {
    lookAlikes.set(a, [...(lookAlikes.get(a) ?? []), b]);
    lookAlikes.set(b, [...(lookAlikes.get(b) ?? []), a]);
  }
  let queue: (CardWithConcept & QueuedCard)[] = [];
  for (const group of groups) {
    const cardsWithConcepts = group.map(({ card, isNew }) => ({
      card,
      isNew,
      concept: cards.get(card)?.concept ?? card,
    }));
    queue = queue.concat(interleaveConcepts(cardsWithConcepts, lookAlikes, queue.at(-1)?.concept));
  }
  return queue.map(({ card, isNew }) => ({ card, isNew }));
}

/**
 * Inserts the retries (card IDs) after the first few cards, where they would have been if the learner had stayed in the
 * review. It skips those already in `entries`, and any that there's no time for.
 */
export function insertRetryCards(
  entries: readonly QueuedCard[],
  retries: readonly string[],
  leftMs: number,
): readonly QueuedCard[] {
  const missingRetries = retries.filter((card) => entries.every((entry) => entry.card !== card));
  return fitToTime(entries.toSpliced(CARDS_BEFORE_RETRY, 0, ...missingRetries.map(toRetry)), leftMs);
}
