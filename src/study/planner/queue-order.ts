/** Puts the cards that a review has time for in the order in which it asks them. */
import type { Deck, DeckCard } from '#content/compiled.ts';
import { hasTimeForCard } from '#study/scheduling/review-time.ts';
import { CARDS_BEFORE_RETRY, type QueuedCard } from '#study/scheduling/session.ts';
import type { CardGroups } from './time-budget.ts';
import { type CardWithConcept, interleaveConcepts } from './interleave.ts';

interface Concepts {
  readonly cards: ReadonlyMap<string, Pick<DeckCard, 'concept'>>;
  readonly deck: Pick<Deck, 'lookAlikes'>;
}

/** Mixes the concepts within each group, and across its boundaries where possible. An own card is a concept by itself. */
export function interleaveGroups(groups: CardGroups, { cards, deck }: Concepts): readonly QueuedCard[] {
  const lookAlikes = new Map<string, string[]>();
  for (const [one, other] of deck.lookAlikes) {
    lookAlikes.set(one, [...(lookAlikes.get(one) ?? []), other]);
    lookAlikes.set(other, [...(lookAlikes.get(other) ?? []), one]);
  }
  let queue: (CardWithConcept & QueuedCard)[] = [];
  for (const group of groups) {
    const named = group.map(({ card, isNew }) => ({ card, isNew, concept: cards.get(card)?.concept ?? card }));
    queue = queue.concat(interleaveConcepts(named, lookAlikes, queue.at(-1)?.concept));
  }
  return queue.map(({ card, isNew }) => ({ card, isNew }));
}

/** Each retry comes after a few other cards, as it would have if the learner had stayed in the review. */
export function insertRetryCards(
  entries: readonly QueuedCard[],
  retries: readonly string[],
  leftMs: number,
): readonly QueuedCard[] {
  if (!hasTimeForCard(leftMs)) return entries;
  const added = retries.filter((card) => entries.every((entry) => entry.card !== card));
  return entries.toSpliced(CARDS_BEFORE_RETRY, 0, ...added.map((card) => ({ card, isNew: false })));
}
