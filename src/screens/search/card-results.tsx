import { useEffect, useState } from 'preact/hooks';
import { filterCards, noFilter, queryOfFilter } from '#services/cards/card-filter.ts';
import { type CardList, readCardList } from '#services/cards/card-list.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import { href } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { CardLine } from '#features/cards/card-line.tsx';
import { counted } from '#features/words/counted.ts';

const SHOWN_CARDS = 3;

/** The cards that a search finds. `own` are those that the learner has written or edited. */
export function useFoundCards(query: string) {
  const services = useServices();
  const [list, setList] = useState<CardList | null>(null);
  useEffect(() => {
    void readCardList(services)
      .catch(nullIfUnavailable)
      .then((read) => read?.ok && setList(read.value));
  }, []);
  const all = list && query.trim() !== '' ? filterCards(list, { ...noFilter, q: query }) : [];
  const rows = list?.queue.rows;
  const own = all.filter(({ card }) => 'text' in card || rows?.get(card.id)?.reworded);
  return { all, own, rows, path: `/cards/${queryOfFilter({ q: query.trim() })}` };
}

type FoundCards = ReturnType<typeof useFoundCards>;

/** The first of the learner's own cards. They come before the course, which the other results already cover. */
export function OwnCardResults({ found: { own, rows, path } }: { readonly found: FoundCards }) {
  if (own.length === 0) return null;
  return (
    <section class="stack tight">
      <h2 class="kicker quiet">Your cards</h2>
      <ul class="box lines">
        {own.slice(0, SHOWN_CARDS).map(({ card }) => (
          <li key={card.id} class="entry">
            <a href={href(`${path}&card=${encodeURIComponent(card.id)}`)}>
              <CardLine card={card} row={rows?.get(card.id)} />
            </a>
          </li>
        ))}
        {own.length > SHOWN_CARDS && (
          <li class="entry">
            <a href={href(path)}>{own.length - SHOWN_CARDS} more</a>
          </li>
        )}
      </ul>
    </section>
  );
}

export function AllCardsLink({ found: { all, own, path } }: { readonly found: FoundCards }) {
  if (all.length === own.length) return null;
  return (
    <Sheet tone="list">
      <LinkRow href={href(path)}>{counted(all.length, 'card')} with these words</LinkRow>
    </Sheet>
  );
}
