import type { Deck, DeckCard } from '#content/compiled.ts';
import { isTaught, getPlayedSteps } from '#study/progress/course/played-steps.ts';
import type { CardSource } from '#study/progress/projections/rows.ts';
import { getConceptCards } from './concept-cards.ts';
import type { StudyRows } from './collection.ts';

type CardPredicate = (card: DeckCard) => boolean;

/** Whether a section teaches the card and the card isn't optional. */
export const isMainCard: CardPredicate = ({ section, isDeeper }) => section !== undefined && !isDeeper;

/**
 * Builds a predicate for each of the four ways a course card can join the reviews: the learner does its lesson, adds
 * its concept to the reviews (`isKept`), solves its puzzle, or passes its module's check (`isTestedOut`). Only the rows
 * that `isCounted` accepts are considered.
 */
export function buildCardSourcePredicates(
  deck: Deck,
  { sections, prompts, concepts, puzzles, checks }: StudyRows,
  isCounted: (source: CardSource) => boolean = () => true,
): Readonly<Record<'isFromLesson' | 'isKept' | 'isFromPuzzle' | 'isTestedOut', CardPredicate>> {
  const readSections = new Set(sections.filter((row) => row.isRead && isCounted(row)).map(({ section }) => section));
  const playedSteps = getPlayedSteps(prompts.filter(isCounted));
  const addedConceptCards = new Set(
    concepts.filter((row) => row.isKept && isCounted(row)).flatMap(({ concept }) => getConceptCards(deck, concept)),
  );
  const puzzleCardIds = new Set(puzzles.filter(isCounted).flatMap(({ cards }) => cards));
  const passedModules = new Set(
    checks.filter((row) => row.result?.passed && isCounted(row)).map(({ module }) => module),
  );
  return {
    isFromLesson: (card) => isTaught(card, readSections, playedSteps),
    isKept: (card) => addedConceptCards.has(card),
    isFromPuzzle: (card) => puzzleCardIds.has(card.id),
    isTestedOut: (card) => isMainCard(card) && passedModules.has(card.module),
  };
}
