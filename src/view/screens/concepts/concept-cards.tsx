import { formatCount } from '#base/plural.ts';
import type { Concept } from '#content/reference/concept.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CardLine } from '#view/features/cards/card-line.tsx';
import { formatStatusCounts, formatConceptCardStatus } from './concept-card-status.ts';
import type { ConceptModel } from './concept-model.ts';
import { ConceptReviewToggle } from './concept-review-toggle.tsx';
import { ConceptMemory } from './concept-memory.tsx';

/**
 * Shows how well the learner remembers a concept, and the status of its cards. Renders nothing until the log has been
 * read.
 */
export function ConceptCards({ concept, model }: { readonly concept: Concept; readonly model: ConceptModel }) {
  const state = model.state.value;
  if (state === null) return null;
  const { cards, collection } = state;
  return (
    <>
      <ConceptMemory state={state} />
      <ConceptReviewToggle model={model} />
      <section class="stack tight">
        <h3>{formatCount(cards.length, 'course card')}</h3>
        <p class="quiet">{formatStatusCounts(cards)}</p>
        <ul class="lines">
          {cards.map(({ card, row, status }) => (
            <li key={card.id} class="entry">
              <a href={href(`/cards/?concept=${concept.id}&card=${card.id}`)}>
                <CardLine card={card} row={row} />
              </a>
              <p class="quiet">{formatConceptCardStatus({ status, row }, collection)}</p>
            </li>
          ))}
        </ul>
        <LinkRow href={href(`/cards/?concept=${concept.id}`)}>Add, edit or cram cards</LinkRow>
      </section>
    </>
  );
}
