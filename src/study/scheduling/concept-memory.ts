/** Says how long a learner will remember a concept, so that progress shows long before the concept is durable. */
import { type DurabilityCard, isConceptDurable } from './durable.ts';
import { recallProbability } from './forgetting-curve.ts';
import type { StudyDay } from './study-day.ts';

export type MemoryStage = 'new' | 'hours' | 'days' | 'weeks' | 'months' | 'durable';

export interface ConceptMemory {
  readonly stage: MemoryStage;
  /** How long the memory lasts, in days. It is 0 while the concept is new. */
  readonly days: number;
  /** How much of its bar is filled, from 0 to 1. It depends on `days` alone. */
  readonly filled: number;
  /** Set if most of its cards are well past the day on which they should have been reviewed. */
  readonly isFading?: true;
}

export const newConcept: ConceptMemory = { stage: 'new', days: 0, filled: 0 };

const WEEKS_FROM_DAYS = 14;
const MONTHS_FROM_DAYS = 56;
/** A memory of this length fills the whole bar. */
const FULL_DAYS = 90;
/** A review may be this late before the card counts as fading. */
const GRACE_DAYS = 3;

/**
 * The memory of a card lasts until the probability of recall has fallen to 0.9. The memory of a concept lasts as long
 * as that of its typical card, so a single well-known card cannot make up for the others. `cardsToLearn` is the
 * `countToLearn` of its `measuredCards`. It is durable only once all of them are begun, so that a new card cannot undo that.
 */
export function conceptMemory(
  cards: readonly DurabilityCard[],
  today: StudyDay,
  retention: number,
  cardsToLearn: number,
): ConceptMemory {
  const stabilities = cards.flatMap(({ memory, isSuspended }) => (memory && !isSuspended ? memory.stability : []));
  if (stabilities.length === 0) return newConcept;
  const typical = typicalMemory(stabilities, cardsToLearn);
  if (stabilities.length >= cardsToLearn && isConceptDurable(cards, today, retention))
    return { ...typical, stage: 'durable' };
  const overdue = cards.filter(
    ({ memory, lastDay, isSuspended }) =>
      memory &&
      !isSuspended &&
      recallProbability(memory, Math.max(0, today - (lastDay ?? today) - GRACE_DAYS)) < retention,
  );
  const isFading = overdue.length > stabilities.length / 2;
  return { ...typical, ...(isFading && { isFading }) };
}

/**
 * Those of a concept's cards that its memory is measured by: the cards of main steps, or all if it has only optional ones.
 * They do not depend on what the learner has begun, because beginning an optional card would then shorten the memory.
 */
export function measuredCards<Card extends { readonly isDeeper?: true }>(cards: readonly Card[]): readonly Card[] {
  const main = cards.filter(({ isDeeper }) => !isDeeper);
  return main.length > 0 ? main : cards;
}

/** How many of these cards are not put away. */
export function countToLearn(
  cards: readonly { readonly id: string }[],
  rows: ReadonlyMap<string, Pick<DurabilityCard, 'isSuspended'>>,
): number {
  return cards.filter(({ id }) => !rows.get(id)?.isSuspended).length;
}

/**
 * Computes a concept's memory from how long each graded card lasts. It never reports it as durable or fading. The
 * typical length is the geometric mean, shifted by one day so that a card which is still new can count as zero. Learning
 * one more card therefore always lengthens the memory.
 */
export function typicalMemory(stabilities: readonly number[], cardsToLearn: number): ConceptMemory {
  if (stabilities.length === 0) return newConcept;
  const sum = stabilities.reduce((total, each) => total + Math.log1p(each), 0);
  const days = Math.expm1(sum / Math.max(stabilities.length, cardsToLearn));
  return { stage: stageOf(days), days, filled: barShare(days) };
}

/** Equal steps on a bar are equal factors in time, because each successful review multiplies the time. */
const barShare = (days: number): number => Math.min(1, Math.log1p(days) / Math.log1p(FULL_DAYS));

export function stageOf(days: number): Exclude<MemoryStage, 'new' | 'durable'> {
  if (days < 1) return 'hours';
  if (days < WEEKS_FROM_DAYS) return 'days';
  return days < MONTHS_FROM_DAYS ? 'weeks' : 'months';
}
