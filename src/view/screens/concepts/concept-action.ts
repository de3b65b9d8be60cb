import { formatCount } from '#base/plural.ts';
import { pickCardsForConcept } from '#study/planner/picked-review.ts';
import { findCardReturnDay } from '#study/planner/return-days.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import { findNextPart } from '#study/progress/mastery/mastery.ts';
import { getPickedReviewPath } from '#device/services/cards/picked-review-url.ts';
import type { StudyAction } from '#view/features/cards/study-actions.ts';
import { getPartAction } from '#view/features/mastery/part-action.ts';
import type { ConceptState } from './concept-model.ts';

interface ConceptAction extends Omit<StudyAction, 'kind'> {
  readonly kind: StudyAction['kind'] | 'practice' | 'picked';
  /** The IDs of the cards in a picked review. */
  readonly cards?: readonly string[];
}

/**
 * A key concept's main button works on its next part, and there's none if the missing parts have to wait for another
 * day. Once the concept is mastered, the button studies its cards, starting with any that need a refresh. So does a
 * glossary term's.
 */
export function getMainAction(state: ConceptState): ConceptAction | undefined {
  const { mastery, cardsAction, collection } = state;
  if (!mastery) return cardsAction;
  const { id } = mastery.concept;
  if (mastery.status === 'mastered') return (mastery.needsRefresh && getPickedAction(state, id)) || cardsAction;
  const part = findNextPart(mastery);
  if (part?.kind === 'cards') return getCardsAction(state, id, part.seenCount < part.cardCount);
  const action = part && getPartAction(mastery, part, collection.studyRows);
  return (
    action && {
      kind: part.kind === 'lesson' ? 'section' : 'practice',
      label: `${action.label}\u00a0·\u00a0${action.minutes}\u00a0min`,
      path: action.path,
    }
  );
}

/** Says how many of the button's cards are due or, if none is, when the next one is. It's empty for any other button. */
export function describeDueCards({ cards, collection }: ConceptState, action: ConceptAction | undefined): string {
  if (action?.kind === 'section' || action?.kind === 'practice') return '';
  const dueDays = cards
    .filter(({ card, status }) => status.kind === 'learning' && (action?.cards?.includes(card.id) ?? true))
    .flatMap(({ row }) => (row && findCardReturnDay(collection, row)) ?? []);
  const dueCount = dueDays.filter((day) => day <= collection.today).length;
  if (dueCount > 0) return `${formatCount(dueCount, 'card')} ${dueCount === 1 ? 'is' : 'are'} due.`;
  if (dueDays.length === 0) return '';
  return `The next card is due ${describeDue(Math.min(...dueDays), collection.today)}.`;
}

/** Asks the cards that can count today or, failing that, starts the unseen ones. Cramming counts for nothing. */
function getCardsAction(state: ConceptState, conceptId: string, hasUnseenCards: boolean): ConceptAction | undefined {
  const { cardsAction } = state;
  return (
    getPickedAction(state, conceptId) ?? (hasUnseenCards && cardsAction?.kind !== 'cram' ? cardsAction : undefined)
  );
}

function getPickedAction({ collection }: ConceptState, conceptId: string): ConceptAction | undefined {
  const cards = pickCardsForConcept(collection, conceptId);
  if (cards.length === 0) return undefined;
  const path = getPickedReviewPath({ cards, ideas: [], from: `concept:${conceptId}` });
  return { kind: 'picked', label: `Review ${formatCount(cards.length, 'card')}`, path, cards };
}
