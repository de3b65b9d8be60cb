/** Retired cards are cards that an update has removed from the course. The Progress screen lists them. */
import type { Tombstone } from '#content/ledger.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';

export type RetiredCard = Tombstone & Pick<CardRow, 'reworded'>;

/** The learner's own version of a retired card, without markup. */
export interface RetiredWording {
  /** The link to the card's entry on the Progress screen. */
  readonly path: string;
  readonly prompt: string;
  readonly answer: string;
}

export const RETIRED_CARDS_ID = 'retired';
export const RETIRED_CARDS_PATH = `/you/#${RETIRED_CARDS_ID}`;

export const getRetiredCardAnchor = (id: string): string => `${RETIRED_CARDS_ID}-${id}`;
export const getRetiredCardPath = (id: string): string => `/you/#${getRetiredCardAnchor(id)}`;

/** The retired cards that the learner has studied or edited. */
export function findRetiredCards({ deck, rows }: Collection): readonly RetiredCard[] {
  return (deck.tombstones ?? []).flatMap((tombstone) => {
    const row = rows.get(tombstone.id);
    return row && (row.reps > 0 || row.reworded) ? [{ ...tombstone, reworded: row.reworded }] : [];
  });
}

/** Returns the learner's own wording for each retired card that has one. */
export function findRetiredWordings(collection: Collection): readonly RetiredWording[] {
  return findRetiredCards(collection).flatMap(({ id, reworded }) =>
    reworded
      ? [
          {
            path: getRetiredCardPath(id),
            prompt: markupToPlainText(reworded.prompt),
            answer: markupToPlainText(reworded.answer),
          },
        ]
      : [],
  );
}
