import { Fragment, type VNode } from 'preact';
import { groupBy } from '#base/group-by.ts';
import { formatCount } from '#base/plural.ts';
import type { Concept } from '#content/reference/concept.ts';
import { type CardsPart, isCardLearned } from '#study/progress/mastery/cards-part.ts';
import { findPart } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CardLine } from '#view/features/cards/card-line.tsx';
import { getMainAction } from './concept-action.ts';
import { formatConceptCardStatus, formatStatusCounts } from './concept-card-status.ts';
import type { ConceptModel, ConceptState } from './concept-model.ts';
import { ConceptReviewToggle } from './concept-review-toggle.tsx';
import styles from './concept-screen.module.css';
import { ForgettingCurve } from './forgetting-curve.tsx';

/** The ID of the element around the concept's cards. */
export const CARDS_FRAGMENT = 'your-memory';

interface CardsProps {
  readonly concept: Concept;
  readonly state: ConceptState;
}

/** Lists a concept's cards, and shows its forgetting curve. It's empty until the log has been read. */
export function ConceptCards({ concept, model }: { readonly concept: Concept; readonly model: ConceptModel }): VNode {
  const state = model.state.value;
  return (
    <div id={CARDS_FRAGMENT} class={`stack loose ${styles.memory}`} tabIndex={-1}>
      {state && (
        <>
          <CardLinks {...{ concept, state }} />
          <ConceptReviewToggle model={model} />
          <CardList {...{ concept, state }} />
          <ForgettingCurve state={state} />
        </>
      )}
    </div>
  );
}

function CardLinks({ concept, state }: CardsProps): VNode {
  const { cardsAction } = state;
  return (
    <div class="lines">
      {cardsAction && cardsAction.path !== getMainAction(state)?.path && (
        <LinkRow href={href(cardsAction.path)}>{cardsAction.label}</LinkRow>
      )}
      <LinkRow href={href(`/cards/?concept=${concept.id}`)}>Add, edit or cram cards</LinkRow>
    </div>
  );
}

function CardList({ concept, state }: CardsProps): VNode {
  const { cards, collection, mastery } = state;
  const part = mastery && findPart(mastery, 'cards');
  return (
    <section class="stack tight">
      {part ? (
        <CountedCards {...{ concept, state, part }} />
      ) : (
        <>
          <h3>{formatCount(cards.length, 'course card')}</h3>
          <p class="quiet">{formatStatusCounts(cards)}</p>
          <CardLines {...{ concept, cards, collection }} />
        </>
      )}
    </section>
  );
}

/** A key concept's cards, starting with the ones that don't count towards mastering it. */
function CountedCards({ concept, state, part }: CardsProps & { readonly part: CardsPart }): VNode {
  const { collection } = state;
  const cardsByHeading = groupBy(state.cards, ({ row, status }) => {
    if (status.kind === 'suspended') return 'Suspended';
    if (isCardLearned(row)) return 'Learned';
    return status.kind === 'new' ? 'Not seen yet' : 'Not learned yet';
  });
  return (
    <>
      <p class="quiet">
        You need to learn {formatCount(part.neededCount, 'card')}. A card is learned once you remember it on a later day
        than you first saw it. Cramming doesn’t count.
      </p>
      {(['Not learned yet', 'Not seen yet', 'Learned', 'Suspended'] as const).map((heading) => {
        const cards = cardsByHeading.get(heading);
        if (!cards) return null;
        return (
          <Fragment key={heading}>
            <h3 class="kicker">
              {heading} ({cards.length})
            </h3>
            <CardLines {...{ concept, cards, collection }} hasHeading />
          </Fragment>
        );
      })}
    </>
  );
}

interface CardLinesProps extends Pick<CardsProps, 'concept'>, Pick<ConceptState, 'cards' | 'collection'> {
  /** Whether a heading already says if the cards are unseen or suspended. */
  readonly hasHeading?: boolean;
}

const CardLines = ({ concept, cards, collection, hasHeading }: CardLinesProps): VNode => (
  <ul class="lines">
    {cards.map((entry) => (
      <li key={entry.card.id} class="entry">
        <a href={href(`/cards/?concept=${concept.id}&card=${entry.card.id}`)}>
          <CardLine card={entry.card} row={entry.row} />
        </a>
        {(!hasHeading || entry.status.kind === 'learning') && (
          <p class="quiet">{formatConceptCardStatus(entry, collection)}</p>
        )}
      </li>
    ))}
  </ul>
);
