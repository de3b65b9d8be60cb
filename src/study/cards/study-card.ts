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
  /** Own cards have no revisions, so editing one keeps its schedule. */
  readonly rev?: undefined;
}

/** A course card, or one of the learner's own. */
export type StudyCard = DeckCard | StoredOwnCard;

export type CardWording = Pick<DeckCard, 'prompt' | 'answer' | 'note' | 'figureId'> | OwnCard;

/**
 * Returns the text to display. For a course card, that's the learner's own wording if there is one, unless the course
 * has changed the question since they wrote it.
 */
export function getCardWording(card: StudyCard, row: CardRow | undefined): CardWording {
  return row?.reworded && !isWordingOutdated(row, getMajorRevision(card))
    ? { prompt: row.reworded.prompt, answer: row.reworded.answer }
    : card;
}

/** Returns a course card's `heading` if it has one, and otherwise the name of the card's concept, if any. */
export const findCardHeading = (card: StudyCard, { concepts }: Pick<Deck, 'concepts'>): string | undefined =>
  ('heading' in card ? card.heading : undefined) ?? concepts.find(({ id }) => id === card.concept)?.name;

/** Returns the cards that a stored text generates, even if the text has been deleted. */
export function writingToOwnCards(writing: WritingRow, { concepts }: Pick<Deck, 'concepts'>): readonly StoredOwnCard[] {
  const text = writingToCardText(writing.deletions.length > 0 ? { ...writing, deletions: [] } : writing);
  const concept = text.concept === '' ? undefined : concepts.find(({ id }) => id === text.concept);
  return listCardVariants(text).map((variant) => ({
    id: ownCardId(writing.key, variant),
    text,
    writing,
    concept: concept?.id ?? '',
    module: concept?.module ?? '',
  }));
}

/**
 * Formats an own card's last tag, as in "Ops › Caching", because imports store the card's deck there. Keeps only the
 * tag's last 80 characters. Returns `undefined` for a course card or a card without tags.
 */
export const formatDeckTag = (card: CardWording): string | undefined =>
  'text' in card ? card.text.tags.at(-1)?.slice(-80).replaceAll('::', ' › ').replaceAll(/[-_]+/g, ' ') : undefined;
