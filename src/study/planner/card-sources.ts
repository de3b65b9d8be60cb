import type { Deck, DeckCard } from '#content/compiled.ts';
import { isTaught, getPlayedSteps } from '#study/progress/course/played-steps.ts';
import type { CardSource } from '#study/progress/projections/rows.ts';
import { getConceptCards } from './concept-cards.ts';
import type { StudyRows } from './collection.ts';

export type CardPredicate = (card: DeckCard) => boolean;

export const isMainCard: CardPredicate = ({ section, isDeeper }) => section !== undefined && !isDeeper;

/** The four ways in which a course card joins the reviews, going by the rows that `isCounted` accepts. */
export function buildCardSourcePredicates(
  deck: Deck,
  { sections, prompts, concepts, puzzles, checks }: StudyRows,
  isCounted: (source: CardSource) => boolean = () => true,
): Readonly<Record<'isFromLesson' | 'isKept' | 'isFromPuzzle' | 'isTestedOut', CardPredicate>> {
  const read = new Set(sections.filter((row) => row.isRead && isCounted(row)).map(({ section }) => section));
  const played = getPlayedSteps(prompts.filter(isCounted));
  const kept = new Set(
    concepts.filter((row) => row.isKept && isCounted(row)).flatMap(({ concept }) => getConceptCards(deck, concept)),
  );
  const fromPuzzles = new Set(puzzles.filter(isCounted).flatMap(({ cards }) => cards));
  const passed = new Set(checks.filter((row) => row.result?.passed && isCounted(row)).map(({ module }) => module));
  return {
    isFromLesson: (card) => isTaught(card, read, played),
    isKept: (card) => kept.has(card),
    isFromPuzzle: (card) => fromPuzzles.has(card.id),
    isTestedOut: (card) => isMainCard(card) && passed.has(card.module),
  };
}
