import type { ModuleSummary } from '#content/compiled.ts';
import { getCardStatus } from '#device/services/cards/card-status.ts';
import type { CardList, ListedCard } from '#device/services/cards/card-list.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CardLine } from '#view/features/cards/card-line.tsx';
import { useVisibleRows } from '#view/features/page/list-state.ts';
import { describeListedCard } from './describe-card.ts';
import styles from './cards-screen.module.css';
import type { NamedDeck } from './named-decks.ts';

/** Only this many cards are drawn at first, however many there are. */
const CARDS_PER_PAGE = 20;

interface CardRowsProps {
  readonly found: readonly ListedCard[];
  readonly modules: readonly ModuleSummary[];
  readonly collection: CardList['collection'];
  /** Changes with the filter, which begins the list anew. */
  readonly query: string;
  /** `null` unless the learner is selecting cards. */
  readonly ticked: ReadonlySet<string> | null;
  readonly onPress: (id: string) => void;
  /** The deck whose page this is. Its rows don't repeat what the page already says. */
  readonly deck?: NamedDeck;
}

export function CardRows({ found, modules, collection, query, ticked, onPress, deck }: CardRowsProps) {
  const { list, count, showMore } = useVisibleRows<HTMLUListElement>(query, CARDS_PER_PAGE);
  const shown = found.slice(0, count);
  const next = Math.min(found.length - shown.length, 5 * CARDS_PER_PAGE);
  return (
    <>
      <ul class={styles.cards} ref={list} aria-label="Cards">
        {shown.map((listed) => {
          const { id } = listed.card;
          const words = (
            <span>
              <CardLine card={listed.card} row={collection.rows.get(id)} />{' '}
              <span class={`quiet ${styles.about}`}>{describeListedCard(listed, collection, deck)}</span>
            </span>
          );
          return (
            <li key={id} data-hue={modules.find((module) => module.id === listed.card.module)?.hue}>
              {ticked ? (
                <label class={styles.card}>
                  <input type="checkbox" checked={ticked.has(id)} onChange={() => onPress(id)} />
                  {words}
                </label>
              ) : (
                <button class={styles.card} type="button" data-print="yes" onClick={() => onPress(id)}>
                  <i data-status={getCardStatus(listed.card, collection.rows.get(id), collection.today).kind} />
                  {words}
                </button>
              )}
            </li>
          );
        })}
      </ul>
      {next > 0 && (
        <p class={`quiet ${styles.onPaper}`}>
          These are the first {shown.length} of {found.length} cards. To print more, show more before you print.
        </p>
      )}
      {next > 0 && <Button onClick={() => showMore(next)}>Show {next} more</Button>}
    </>
  );
}
