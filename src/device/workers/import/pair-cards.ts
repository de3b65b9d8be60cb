/** Pairs the cards that have left a file with those that are new in it, in a time that grows with their number. */
import type { YieldWithProgress } from '#study/card-files/limits.ts';
import { computeSimilarity, type CardTokens } from './rewording.ts';

export interface CardPairing {
  /** Indexes into the two lists. */
  readonly old: number;
  readonly next: number;
}

interface Candidate extends CardPairing {
  readonly likeness: number;
}

/** A word that more of the old cards have than this says nothing about which of them is meant. */
const MOST_CARDS_WITH_CLUE = 30;
const MOST_CLUES = 100;
const MOST_CANDIDATES = 5;
/** The best match of a card must lead the second best by this much. */
const CLEAR_LEAD = 0.02;

export async function pairCards(
  olds: readonly CardTokens[],
  nexts: readonly CardTokens[],
  pause: YieldWithProgress,
): Promise<readonly CardPairing[]> {
  const cardsByClue = new Map<string, number[]>();
  for (const [old, wording] of olds.entries()) {
    if (old % 100 === 0) await pause(0);
    for (const clue of cluesOf(wording)) {
      const cards = cardsByClue.get(clue);
      if (cards) cards.push(old);
      else cardsByClue.set(clue, [old]);
    }
  }
  const candidates: Candidate[] = [];
  for (const [next, wording] of nexts.entries()) {
    if (next % 100 === 0) await pause(next / nexts.length);
    for (const old of closestTo(wording, cardsByClue)) {
      const likeness = computeSimilarity(olds[old] ?? wording, wording);
      if (likeness > 0) candidates.push({ old, next, likeness });
    }
  }
  const bestOfOld = clearBest(candidates, 'old');
  const bestOfNext = clearBest(candidates, 'next');
  return candidates.filter((candidate) => bestOfOld.has(candidate) && bestOfNext.has(candidate));
}

/** Whole sides and neighbouring words are clues too, because a deck may be made of few different words. */
function cluesOf({ question, answer }: CardTokens): ReadonlySet<string> {
  const words = [...question.slice(0, MOST_CLUES / 2), ...answer.slice(0, MOST_CLUES / 2)];
  const neighbours = question.slice(1, MOST_CLUES / 5).map((word, at) => `${question[at]} ${word}`);
  const sides = [`?${question.join(' ')}`, `!${answer.join(' ')}`];
  return new Set([sides.join('\n'), ...sides, ...words, ...neighbours]);
}

/** The old cards that share the most and the rarest clues with this one. */
function closestTo(wording: CardTokens, cardsByClue: ReadonlyMap<string, readonly number[]>): readonly number[] {
  const votes = new Map<number, number>();
  for (const clue of cluesOf(wording)) {
    const cards = cardsByClue.get(clue) ?? [];
    if (cards.length > MOST_CARDS_WITH_CLUE) continue;
    for (const old of cards) votes.set(old, (votes.get(old) ?? 0) + 1 / cards.length);
  }
  const ranked = [...votes].sort((one, other) => other[1] - one[1]);
  return ranked.slice(0, MOST_CANDIDATES).map(([old]) => old);
}

/** The best candidate of each card on one side, unless another is nearly as good. */
function clearBest(candidates: readonly Candidate[], side: 'old' | 'next'): ReadonlySet<Candidate> {
  const best = new Map<number, Candidate>();
  const contested = new Set<number>();
  for (const candidate of candidates.toSorted((one, other) => other.likeness - one.likeness)) {
    const leader = best.get(candidate[side]);
    if (leader === undefined) best.set(candidate[side], candidate);
    else if (leader.likeness - candidate.likeness < CLEAR_LEAD) contested.add(candidate[side]);
  }
  return new Set([...best.values()].filter((candidate) => !contested.has(candidate[side])));
}
