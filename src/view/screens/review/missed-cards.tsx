import type { VNode } from 'preact';
import type { ModuleSummary } from '#content/compiled.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { readOwnCards } from '#device/services/cards/read-own-cards.ts';
import { getCardWording, type StudyCard } from '#study/cards/study-card.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { CardPrompt, renderCardAnswer } from '#view/features/cards/card-face.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { groupMissedCards } from './missed-groups.ts';
import styles from './review-end.module.css';

interface MissedCardsProps {
  readonly missedIds: readonly string[];
  readonly collection: Collection;
  /** The own cards whose text the review has already read. */
  readonly ownCards: ReadonlyMap<string, StudyCard>;
  readonly modules: readonly ModuleSummary[];
}

/** Lists the missed cards with their answers. A missed question or drill appears as the card that it replaced. */
export function MissedCards(props: MissedCardsProps): VNode {
  const { missedIds, collection, modules } = props;
  const { ownCards, error, retry } = useMissedOwnCards(props);
  const cards = missedIds.flatMap((id) => collection.cards.get(id) ?? ownCards.get(id) ?? []);
  return (
    <>
      <StorageNotice error={error} onRetry={retry} />
      {groupMissedCards(cards, collection.deck).map(({ name, concept, cards: groupCards }) => (
        <section
          key={concept?.id ?? `deck ${name}`}
          class={styles.group}
          data-hue={modules.find(({ id }) => id === concept?.module)?.hue}
        >
          <h3>
            {concept ? <a href={href(`/concepts/${concept.id}/`)}>{name}</a> : <bdi>{name}</bdi>}{' '}
            <small>{groupCards.length} missed</small>
          </h3>
          <ul>
            {groupCards.map((card) => (
              <MissedCard key={card.id} card={card} row={collection.rows.get(card.id)} />
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function MissedCard({ card, row }: { readonly card: StudyCard; readonly row: CardRow | undefined }): VNode {
  const wording = getCardWording(card, row);
  const answer = renderCardAnswer(wording);
  return (
    <li>
      {/* A cloze card may have no other answer than its filled-in prompt. */}
      <p class={answer ? styles.prompt : styles.answer}>
        <CardPrompt card={wording} isShown />
      </p>
      {answer && (
        <p class={styles.answer}>
          <span class="hidden-text">Answer: </span>
          {answer}
        </p>
      )}
      {row?.isSuspended && <p class={styles.prompt}>Suspended</p>}
    </li>
  );
}

/** After a reload, the review has only read the cards that were left, so the earlier misses are read here. */
function useMissedOwnCards({ missedIds, collection, ownCards: reviewCards }: MissedCardsProps) {
  const needsRead = missedIds.some((id) => isOwnCardId(id) && !reviewCards.has(id));
  const {
    value: ownCards = reviewCards,
    error,
    retry,
  } = useProgress(async ({ progress }) => (needsRead ? readOwnCards(progress, collection.deck, missedIds) : null), {
    kinds: [],
    rereadOn: [collection],
  });
  return { ownCards, error, retry };
}
