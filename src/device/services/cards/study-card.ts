import type { Deck, DeckCard } from '#content/compiled.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type OwnCard, listCardVariants } from '#content/own-cards/own-card.ts';
import { getMajorRevision } from '#content/revision.ts';
import { isWordingOutdated } from '#study/progress/writing/card-wording.ts';
import { writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';

interface StoredOwnCard extends OwnCard {
  readonly writing: WritingRow;
  /** An own card has no revisions, so an edit keeps its schedule. */
  readonly rev?: undefined;
}

/** A card of the course, or one of the learner's own. */
export type StudyCard = DeckCard | StoredOwnCard;

export type CardWording = Pick<DeckCard, 'prompt' | 'answer' | 'note' | 'figureId'> | OwnCard;

/**
 * The text to show. For a card of the course, this is the learner's own wording, unless the course has changed the
 * question since it was written.
 */
export function getCardWording(card: StudyCard, row: CardRow | undefined): CardWording {
  return row?.reworded && !isWordingOutdated(row, getMajorRevision(card))
    ? { prompt: row.reworded.prompt, answer: row.reworded.answer }
    : card;
}

/** The cards that one stored text gives, even if it is deleted. */
export function writingToOwnCards(writing: WritingRow, { concepts }: Pick<Deck, 'concepts'>): readonly StoredOwnCard[] {
  const text = writingToCardText(writing.deletions.length > 0 ? { ...writing, deletions: [] } : writing);
  const concept = text.concept === '' ? undefined : concepts.find(({ id }) => id === text.concept);
  return listCardVariants(text).map((part) => ({
    id: ownCardId(writing.key, part),
    text,
    writing,
    concept: concept?.id ?? '',
    module: concept?.module ?? '',
  }));
}

/** The last tag of an own card, as in "Ops › Caching". An import puts the deck there. */
export const formatDeckTag = (card: CardWording): string | undefined =>
  'text' in card ? card.text.tags.at(-1)?.slice(-80).replaceAll('::', ' › ').replaceAll(/[-_]+/g, ' ') : undefined;
