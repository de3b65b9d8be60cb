import type { VNode } from 'preact';
import { capitalise } from '#base/capitalise.ts';
import { groupBy } from '#base/group-by.ts';
import { formatCount } from '#base/plural.ts';
import type { Concept } from '#content/reference/concept.ts';
import { type CardsPart, isCardLearned } from '#study/progress/mastery/cards-part.ts';
import { findPart } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CardLine } from '#view/features/cards/card-line.tsx';
import { formatPartProgress } from '#view/features/mastery/mastery-text.ts';
import { getMainAction } from './concept-action.ts';
import {
  type CardWithStatus,
  describeCardRecall,
  formatConceptCardStatus,
  formatStatusCounts,
} from './concept-card-status.ts';
import type { ConceptModel, ConceptState } from './concept-model.ts';
import { ConceptReviewToggle } from './concept-review-toggle.tsx';
import { ForgettingCurve } from './forgetting-curve.tsx';

/** The ID of the element around the concept's cards. */
export const CARDS_FRAGMENT = 'your-memory';

interface CardsProps {
  readonly concept: Concept;
  readonly state: ConceptState;
}

/** Lists a concept's cards, and shows its forgetting curve. Renders nothing until the log has been read. */
export function ConceptCards({ concept, model }: { readonly concept: Concept; readonly model: ConceptModel }) {
  const state = model.state.value;
  if (state === null) return null;
  const { cards, cardsAction, mastery } = state;
  const part = mastery && findPart(mastery, 'cards');
  return (
    <>
      <section class="stack tight">
        {part ? (
          <CountedCards {...{ concept, state, part }} />
        ) : (
          <>
            <h3>{formatCount(cards.length, 'course card')}</h3>
            <p class="quiet">{formatStatusCounts(cards)}</p>
            <CardLines {...{ concept, cards }} describe={(card) => formatConceptCardStatus(card, state.collection)} />
          </>
        )}
        {cardsAction && cardsAction.path !== getMainAction(state)?.path && (
          <LinkRow href={href(cardsAction.path)}>{cardsAction.label}</LinkRow>
        )}
        <LinkRow href={href(`/cards/?concept=${concept.id}`)}>Add, edit or cram cards</LinkRow>
      </section>
      <ConceptReviewToggle model={model} />
      <ForgettingCurve state={state} />
    </>
  );
}

/** A key concept's cards, starting with the ones that don't count towards mastering it. */
function CountedCards({ concept, state, part }: CardsProps & { readonly part: CardsPart }): VNode {
  const { collection } = state;
  const cardsByHeading = groupBy(state.cards, ({ row }) => {
    if (row?.isSuspended) return 'Suspended';
    return isCardLearned(row) ? 'Learned' : 'Not learned yet';
  });
  return (
    <>
      <h3>{capitalise(formatPartProgress(part))}</h3>
      <p class="quiet">
        You need {part.neededCount}. A card is learned once you remember it on a later day than you first saw it.
        Cramming doesn’t count.
      </p>
      {(['Not learned yet', 'Learned', 'Suspended'] as const).flatMap((heading) => {
        const cards = cardsByHeading.get(heading);
        if (!cards) return [];
        return [
          <h4 key={heading} class="kicker">
            {heading} ({cards.length})
          </h4>,
          <CardLines
            key={`${heading} cards`}
            {...{ concept, cards }}
            describe={(card) => describeCardRecall(card, collection)}
          />,
        ];
      })}
    </>
  );
}

interface CardLinesProps extends Pick<CardsProps, 'concept'> {
  readonly cards: readonly CardWithStatus[];
  readonly describe: (card: CardWithStatus) => string;
}

const CardLines = ({ concept, cards, describe }: CardLinesProps): VNode => (
  <ul class="lines">
    {cards.map((entry) => (
      <li key={entry.card.id} class="entry">
        <a href={href(`/cards/?concept=${concept.id}&card=${entry.card.id}`)}>
          <CardLine card={entry.card} row={entry.row} />
        </a>
        <p class="quiet">{describe(entry)}</p>
      </li>
    ))}
  </ul>
);
