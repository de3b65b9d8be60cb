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

/**
 * Says how many cards are due, and how many of them the button asks if that's fewer. If none is due, it says when the
 * next one is. It's empty for a button that doesn't study cards.
 */
export function describeDueCards({ cards, collection }: ConceptState, action: ConceptAction | undefined): string {
  if (action?.kind === 'section' || action?.kind === 'practice') return '';
  const isAsked = (id: string): boolean => action?.cards?.includes(id) ?? true;
  const returns = cards
    .filter(({ card, status }) => status.kind === 'learning' && (action?.kind !== 'picked' || isAsked(card.id)))
    .flatMap(({ card, row }) => {
      const day = row && findCardReturnDay(collection, row);
      return typeof day === 'number' ? { id: card.id, day } : [];
    });
  const due = returns.filter(({ day }) => day <= collection.today);
  const askedCount = due.filter(({ id }) => isAsked(id)).length;
  if (askedCount < due.length) {
    const review = action?.kind === 'review' ? 'today’s review' : 'this review';
    return `${askedCount} of the ${formatCount(due.length, 'due card')} ${askedCount === 1 ? 'is' : 'are'} in ${review}.`;
  }
  if (due.length > 0) return `${formatCount(due.length, 'card')} ${due.length === 1 ? 'is' : 'are'} due.`;
  if (returns.length === 0) return '';
  return `The next card is due ${describeDue(Math.min(...returns.map(({ day }) => day)), collection.today)}.`;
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
