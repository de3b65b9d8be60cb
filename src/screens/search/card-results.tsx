import { type CardList, type ListedCard } from '#services/cards/card-list.ts';
import { queryOfFilter } from '#services/cards/card-filter.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { CardLine } from '#features/cards/card-line.tsx';
import { counted } from '#features/words/counted.ts';

const SHOWN_CARDS = 3;

interface CardResultsProps {
  readonly found: readonly ListedCard[];
  readonly rows: CardList['queue']['rows'];
  readonly query: string;
}

/** The first of the learner's own and edited cards that a search has found. The list of cards shows the rest. */
export function CardResults({ found, rows, query }: CardResultsProps) {
  const path = `/cards/${queryOfFilter({ q: query.trim() })}`;
  return (
    <section class="stack tight">
      <h2 class="kicker quiet">Your cards</h2>
      <ul class="box lines">
        {found.slice(0, SHOWN_CARDS).map(({ card }) => (
          <li key={card.id} class="entry">
            <a href={href(`${path}&card=${encodeURIComponent(card.id)}`)}>
              <CardLine card={card} row={rows.get(card.id)} />
            </a>
          </li>
        ))}
      </ul>
      {found.length > SHOWN_CARDS && (
        <Button variant="quiet" href={href(path)}>
          {counted(found.length - SHOWN_CARDS, 'more card')} of yours
        </Button>
      )}
    </section>
  );
}
