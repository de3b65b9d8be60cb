import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import { Rows } from '#features/page/fold-row.tsx';
import { filterCards, queryOfFilter } from '#services/cards/card-filter.ts';
import type { CardList } from '#services/cards/card-list.ts';
import { href } from '#services/device/navigation-service.ts';
import { LinkRow } from '#ui/controls/link-row.tsx';
import type { CardsModel } from './cards-model.ts';
import styles from './cards-screen.module.css';
import { ALL_QUERY, allCards, conceptDecks, countForToday, type NamedDeck, ownCards, ownDecks } from './decks.ts';

interface DeckRowsProps {
  readonly model: CardsModel;
  readonly course: TrackIndex;
}

/** While very many own cards are still being read, the decks are shown without their counts. */
export function DeckRows({ model, course }: DeckRowsProps): JSX.Element | null {
  const list = model.list.value;
  const { modules } = course;
  const own = useMemo(() => (list ? ownDecks(list) : [ownCards]), [list]);
  if (!list && !model.first.value) return null;
  const row = (deck: NamedDeck): JSX.Element => (
    <DeckRow key={queryOfFilter(deck.filter)} {...{ deck, list, modules }} />
  );
  return (
    <div class={styles.decks} role="group" aria-label="Decks">
      <Rows>{own.map(row)}</Rows>
      <Rows>{conceptDecks(course).map(row)}</Rows>
      <Rows>{row(allCards)}</Rows>
    </div>
  );
}

interface DeckRowProps {
  readonly deck: NamedDeck;
  readonly list: CardList | null;
  readonly modules: readonly ModuleSummary[];
}

function DeckRow({ deck: { name, filter, module }, list, modules }: DeckRowProps): JSX.Element {
  const { words, hasReview } = useMemo(() => {
    if (!list) return { words: '', hasReview: false };
    const found = filterCards(list, filter);
    const forToday = countForToday(list, filter, found);
    return { words: forToday > 0 ? `${forToday} for today` : counted(found.length, 'card'), hasReview: forToday > 0 };
  }, [list]);
  return (
    <LinkRow href={href(`/cards/${queryOfFilter(filter) || ALL_QUERY}`)} end={words}>
      <span
        class={styles.deck}
        data-hue={modules.find(({ id }) => id === module)?.hue}
        data-today={hasReview || undefined}
      >
        <bdi>{name}</bdi>
      </span>
    </LinkRow>
  );
}
