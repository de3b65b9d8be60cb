import type { ModuleSummary } from '#content/compiled.ts';
import { getCardStatus } from '#study/cards/card-status.ts';
import type { CardList, ListedCard } from '#study/cards/card-list.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CardLine } from '#view/features/cards/card-line.tsx';
import { useVisibleRows } from '#view/features/page/list-state.ts';
import { describeListedCard } from './describe-card.ts';
import styles from './cards-screen.module.css';
import type { NamedDeck } from './named-decks.ts';

/** Only this many cards are rendered at first, however long the list is. */
const CARDS_PER_PAGE = 20;

interface CardRowsProps {
  readonly cards: readonly ListedCard[];
  readonly modules: readonly ModuleSummary[];
  readonly collection: CardList['collection'];
  /** Identifies the current filter. When it changes, the list goes back to its first page. */
  readonly query: string;
  /** The IDs of the selected cards, or `null` if the learner isn't selecting cards. */
  readonly selectedIds: ReadonlySet<string> | null;
  /** Called with a card's ID when its row is pressed or, while selecting, when its checkbox changes. */
  readonly onPress: (id: string) => void;
  /** Set on a deck's page, so that the rows don't repeat what the page already says. */
  readonly deck?: NamedDeck;
}

export function CardRows({ cards, modules, collection, query, selectedIds, onPress, deck }: CardRowsProps) {
  const { list: listRef, count: visibleCount, showMore } = useVisibleRows<HTMLUListElement>(query, CARDS_PER_PAGE);
  const visibleCards = cards.slice(0, visibleCount);
  const nextPageSize = Math.min(cards.length - visibleCards.length, 5 * CARDS_PER_PAGE);
  return (
    <>
      <ul class={styles.cards} ref={listRef} aria-label="Cards">
        {visibleCards.map((listedCard) => {
          const { id } = listedCard.card;
          const content = (
            <span>
              <CardLine card={listedCard.card} row={collection.rows.get(id)} />{' '}
              <span class={`quiet ${styles.about}`}>{describeListedCard(listedCard, collection, deck)}</span>
            </span>
          );
          return (
            <li key={id} data-hue={modules.find((module) => module.id === listedCard.card.module)?.hue}>
              {selectedIds ? (
                <label class={styles.card}>
                  <input type="checkbox" checked={selectedIds.has(id)} onChange={() => onPress(id)} />
                  {content}
                </label>
              ) : (
                <button class={styles.card} type="button" data-print="yes" onClick={() => onPress(id)}>
                  <i data-status={getCardStatus(listedCard.card, collection.rows.get(id), collection.today).kind} />
                  {content}
                </button>
              )}
            </li>
          );
        })}
      </ul>
      {nextPageSize > 0 && (
        <p class={`quiet ${styles.onPaper}`}>
          These are the first {visibleCards.length} of {cards.length} cards. To print more, show more before you print.
        </p>
      )}
      {nextPageSize > 0 && <Button onClick={() => showMore(nextPageSize)}>Show {nextPageSize} more</Button>}
    </>
  );
}
