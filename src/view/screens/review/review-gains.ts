import { counted } from '#base/counted.ts';
import type { Deck, DeckCard } from '#content/compiled.ts';
import type { CardRow } from '#progress/rows.ts';
import { type ConceptMemory, countToLearn, measuredCards, typicalMemory } from '#scheduling/concept-memory.ts';
import type { Grade } from '#scheduling/memory.ts';
import { lengthWords } from '#features/memory/memory-words.ts';

/** The memory of a concept before and after a review. */
interface ConceptGain {
  readonly concept: string;
  readonly before: ConceptMemory;
  readonly after: ConceptMemory;
}

type RowsByCard = ReadonlyMap<string, Pick<CardRow, 'memory' | 'isSuspended'>>;

/**
 * The concept whose memory grew most. A gain that is too small to show in words is left out, and so is a concept that
 * other screens still call fading, because most of its cards are overdue.
 */
export function biggestGain(
  cards: readonly Pick<DeckCard, 'id' | 'concept' | 'isDeeper'>[],
  graded: ReadonlyMap<string, Grade>,
  before: RowsByCard,
  after: RowsByCard,
  memories: ReadonlyMap<string, Pick<ConceptMemory, 'isFading'>>,
): ConceptGain | undefined {
  const memoryOf = (concept: string, rows: RowsByCard) => {
    const own = measuredCards(cards.filter((card) => card.concept === concept));
    const days = own
      .map(({ id }) => rows.get(id))
      .flatMap((row) => (row?.memory && !row.isSuspended ? row.memory.stability : []));
    return typicalMemory(days, countToLearn(own, rows));
  };
  const growth = (gain: ConceptGain) => gain.after.filled - gain.before.filled;
  return [...new Set(cards.filter(({ id }) => graded.has(id)).map(({ concept }) => concept))]
    .filter((concept) => !memories.get(concept)?.isFading)
    .map((concept) => ({ concept, before: memoryOf(concept, before), after: memoryOf(concept, after) }))
    .filter(
      (gain) => gain.after.days > gain.before.days && lengthWords(gain.before.days) !== lengthWords(gain.after.days),
    )
    .sort((one, other) => growth(other) - growth(one))
    .at(0);
}

/** "“Latency” should now stay with you for 3 weeks, up from 8 days." */
export function gainWords({ concept, before, after }: ConceptGain, concepts: Deck['concepts']): string {
  const name = concepts.find(({ id }) => id === concept)?.name ?? concept;
  if (after.days < 2) return `“${name}” has begun to stick, and each review will make it last longer.`;
  const earlier = before.days > 0 ? `, up from ${lengthWords(before.days)}` : '';
  return `“${name}” should now stay with you for ${lengthWords(after.days)}${earlier}.`;
}

/** Says how many cards the learner knew, given the first grade of each. */
export function knownWords(grades: readonly Grade[]): string {
  const known = grades.filter((grade) => grade !== 'again').length;
  if (known === 0) return `You practised ${counted(grades.length, 'card')}`;
  if (known < grades.length) return `You knew ${known} of ${grades.length}`;
  return ['You knew it', 'You knew both'][known - 1] ?? `You knew all ${known}`;
}
