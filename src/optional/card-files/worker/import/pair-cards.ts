/**
 * Pairs cards that have disappeared from a file with similar cards that are new in it. To run in linear time, each new
 * card is only compared with the few old cards that share its rarest terms.
 */
import { computeSimilarity, type CardTokens } from './rewording.ts';

export interface CardPairing {
  /** An index into the list of old cards. */
  readonly oldIndex: number;
  /** An index into the list of new cards. */
  readonly newIndex: number;
}

interface Candidate extends CardPairing {
  /** The score from `computeSimilarity`. */
  readonly similarity: number;
}

/** A term that occurs in more old cards than this is too common to identify any of them. */
const MAX_CARDS_PER_TERM = 30;
/** Only the start of a card is indexed by word: half this many words from each side. */
const MAX_WORDS_PER_CARD = 100;
const MAX_CANDIDATES_PER_CARD = 5;
/** A card's best match must beat the runner-up's similarity by at least this much. */
const MIN_SIMILARITY_LEAD = 0.02;

/** Returns the pairs in which each card is clearly the other's best match. */
export function pairCards(oldCards: readonly CardTokens[], newCards: readonly CardTokens[]): readonly CardPairing[] {
  const oldIndexesByTerm = new Map<string, number[]>();
  for (const [oldIndex, tokens] of oldCards.entries()) {
    for (const term of listSearchTerms(tokens)) {
      const oldIndexes = oldIndexesByTerm.get(term);
      if (oldIndexes) oldIndexes.push(oldIndex);
      else oldIndexesByTerm.set(term, [oldIndex]);
    }
  }
  const candidates: Candidate[] = [];
  for (const [newIndex, tokens] of newCards.entries()) {
    for (const oldIndex of findClosestOldCards(tokens, oldIndexesByTerm)) {
      const similarity = computeSimilarity(oldCards[oldIndex] ?? tokens, tokens);
      if (similarity > 0) candidates.push({ oldIndex, newIndex, similarity });
    }
  }
  const bestForOldCards = selectClearWinners(candidates, 'oldIndex');
  const bestForNewCards = selectClearWinners(candidates, 'newIndex');
  return candidates.filter((candidate) => bestForOldCards.has(candidate) && bestForNewCards.has(candidate));
}

/**
 * Returns the terms to index a card by. Besides single words, these are the whole card, each whole side and the first
 * pairs of adjacent words in the question, because a deck may have a very small vocabulary.
 */
function listSearchTerms({ question, answer }: CardTokens): ReadonlySet<string> {
  const words = [...question.slice(0, MAX_WORDS_PER_CARD / 2), ...answer.slice(0, MAX_WORDS_PER_CARD / 2)];
  const bigrams = question.slice(1, MAX_WORDS_PER_CARD / 5).map((word, index) => `${question[index]} ${word}`);
  // The prefixes keep a question distinct from an answer with the same text.
  const sides = [`?${question.join(' ')}`, `!${answer.join(' ')}`];
  return new Set([sides.join('\n'), ...sides, ...words, ...bigrams]);
}

/** Returns the indexes of the old cards that share the most terms with this card. Rarer terms carry more weight. */
function findClosestOldCards(
  tokens: CardTokens,
  oldIndexesByTerm: ReadonlyMap<string, readonly number[]>,
): readonly number[] {
  const scores = new Map<number, number>();
  for (const term of listSearchTerms(tokens)) {
    const oldIndexes = oldIndexesByTerm.get(term) ?? [];
    if (oldIndexes.length > MAX_CARDS_PER_TERM) continue;
    for (const oldIndex of oldIndexes) scores.set(oldIndex, (scores.get(oldIndex) ?? 0) + 1 / oldIndexes.length);
  }
  const ranking = [...scores].sort((a, b) => b[1] - a[1]);
  return ranking.slice(0, MAX_CANDIDATES_PER_CARD).map(([oldIndex]) => oldIndex);
}

/** Returns the best candidate for each old card or each new card, unless the runner-up is nearly as good. */
function selectClearWinners(candidates: readonly Candidate[], field: 'oldIndex' | 'newIndex'): ReadonlySet<Candidate> {
  const bestByIndex = new Map<number, Candidate>();
  const contestedIndexes = new Set<number>();
  for (const candidate of candidates.toSorted((a, b) => b.similarity - a.similarity)) {
    const leader = bestByIndex.get(candidate[field]);
    if (leader === undefined) bestByIndex.set(candidate[field], candidate);
    else if (leader.similarity - candidate.similarity < MIN_SIMILARITY_LEAD) contestedIndexes.add(candidate[field]);
  }
  return new Set([...bestByIndex.values()].filter((candidate) => !contestedIndexes.has(candidate[field])));
}
