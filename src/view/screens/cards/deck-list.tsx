import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted } from '#base/plural.ts';
import { cramAction, reviewAction } from '#view/features/cards/study-actions.ts';
import { comingWords } from '#view/features/day/outlook-text.ts';
import { STUDY_MORE } from '#view/features/day/task-labels.ts';
import { LevelMeter } from '#view/features/memory/level-meter.tsx';
import { Rows } from '#view/features/page/collapsible-row.tsx';
import grid from '#view/features/page/tile-grid.module.css';
import { begunRows, conceptLevels } from '#study/progress/memory/concept-level.ts';
import { isDueBy } from '#study/scheduling/next-day.ts';
import { cardsOfConcept } from '#study/planner/concept-cards.ts';
import { noFilter } from '#device/services/cards/card-filter.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { countDecks, type DeckCounts, emptyDeck } from '#device/services/cards/decks.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { planOf } from '#study/planner/day-plan.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { CardsFoot } from './cards-footer.tsx';
import type { CardsModel } from './cards-model.ts';
import styles from './decks.module.css';
import {
  type CardsData,
  conceptDecks,
  deeperDeck,
  importDecks,
  type NamedDeck,
  pathOfDeck,
  writtenDeck,
} from './named-decks.ts';
import { ALL_QUERY } from './use-cards-url.ts';

interface DeckListProps {
  readonly model: CardsModel;
  readonly data: CardsData;
}

/** All decks, each with its share of today's review. While a very long list is still being read, they have no counts. */
export function DeckList({ model, data }: DeckListProps): VNode | null {
  const list = model.list.value;
  const counts = useMemo(() => (list ? countDecks(list) : new Map<string, DeckCounts>()), [list]);
  if (!list && !model.first.value) return null;
  const deeper = counts.get(deeperDeck.id);
  const total = [...counts.values()].reduce((sum, { cards }) => sum + cards, 0);
  return (
    <>
      <div class={styles.decks} role="group" aria-label="Decks">
        <Rows>
          {list ? <OwnDecks {...{ list, counts }} /> : <p class={`quiet ${styles.loading}`}>Loading your decks…</p>}
        </Rows>
        <ConceptTiles {...{ data, list, counts }} />
        <Rows>
          {deeper && (
            <DeckRow deck={deeperDeck} today={deeper.today}>
              {counted(deeper.cards, 'optional card')}
              {deeper.started > 0 && ` · ${deeper.started} started`}
            </DeckRow>
          )}
          <LinkRow href={href(`/cards/${ALL_QUERY}`)}>
            <b class={styles.name}>Browse all cards </b>
            <span class="quiet">Search and filter{list && ` ${counted(total, 'card')}`}</span>
          </LinkRow>
        </Rows>
      </div>
      <CardsFoot model={model}>{list && <TodayActions list={list} />}</CardsFoot>
    </>
  );
}

interface CountedProps {
  readonly list: CardList;
  readonly counts: ReadonlyMap<string, DeckCounts>;
}

function OwnDecks({ list, counts }: CountedProps): VNode {
  const imports = useMemo(() => importDecks(list), [list]);
  const decks = counts.has(writtenDeck.id) ? [writtenDeck, ...imports] : imports;
  return (
    <>
      {decks.map((deck) => {
        const { today, cards } = counts.get(deck.id) ?? emptyDeck;
        return (
          <DeckRow key={deck.id} {...{ deck, today }}>
            {deck.imported && 'Imported · '}
            {cards > 0 ? counted(cards, 'card') : 'all its cards count in older decks'}
          </DeckRow>
        );
      })}
    </>
  );
}

interface ConceptTilesProps extends Pick<CountedProps, 'counts'> {
  readonly data: CardsData;
  readonly list: CardList | null;
}

function ConceptTiles({ data, list, counts }: ConceptTilesProps): VNode {
  const levels = useMemo(() => list && conceptLevels(list.collection), [list]);
  const labelOf = (concept: string, { today, cards }: DeckCounts): ComponentChildren => {
    if (!list || !levels) return null;
    // An earlier module can bring in a few of a concept's cards, and "Not started" would contradict their being due.
    if (levels.has(concept) || (today === 0 && !hasDueCard(concept, list))) {
      return <LevelMeter level={levels.get(concept)} />;
    }
    return counted(cards, 'card');
  };
  const decks = conceptDecks(data).filter(({ id }) => !list || counts.has(id));
  return (
    <ul class={grid.above}>
      {decks.map((deck) => (
        <li key={deck.id}>
          <Tile
            href={href(pathOfDeck(deck))}
            hue={deck.hue}
            layout="above"
            picture={<DrawingView drawing={deck.concept?.drawing} isDecorative />}
            title={deck.name}
            note={
              <span class={styles.standing}>
                {labelOf(deck.concept?.id ?? '', counts.get(deck.id) ?? emptyDeck)}
                <TodayBadge count={counts.get(deck.id)?.today ?? 0} />
              </span>
            }
          />
        </li>
      ))}
    </ul>
  );
}

const hasDueCard = (concept: string, { collection: { deck, rows, today } }: CardList): boolean =>
  begunRows(cardsOfConcept(deck, concept), rows).some((row) => !row.isSuspended && isDueBy(row, today, today));

interface DeckRowProps {
  readonly deck: NamedDeck;
  readonly today: number;
  readonly children: ComponentChildren;
}

const DeckRow = ({ deck, today, children }: DeckRowProps): VNode => (
  <LinkRow href={href(pathOfDeck(deck))} end={today > 0 ? <TodayBadge count={today} /> : undefined}>
    <b class={styles.name}>
      <bdi>{deck.name}</bdi>{' '}
    </b>
    <span class="quiet">{children}</span>
  </LinkRow>
);

function TodayBadge({ count }: { readonly count: number }): VNode | null {
  if (count === 0) return null;
  return (
    <span class={styles.badge}>
      <span class="hidden-text">, </span>
      {count} today
    </span>
  );
}

/** Today's review or, once there's none, what comes next and a way to keep studying. */
function TodayActions({ list }: { readonly list: CardList }): VNode {
  const { action, coming } = useMemo(() => {
    const found = reviewAction(list, noFilter) ?? cramAction(list, noFilter, list.cards);
    return { action: found, coming: found?.kind === 'review' ? '' : comingWords(list.collection) };
  }, [list]);
  if (action?.kind === 'review') {
    return (
      <div class={styles.actions}>
        <Button variant="go" href={href(action.path)}>
          {action.label}
        </Button>
      </div>
    );
  }
  const { tasks, open } = planOf(list.collection);
  const isReviewed = tasks.some(({ kind }) => kind === 'reviewDone');
  const state = isReviewed ? 'Today’s review is done' : 'Nothing to review now';
  return (
    <div class={styles.actions}>
      <p>
        <b class={styles.name}>{tasks.length > 0 && open.length === 0 ? 'Done for today' : state} </b>
        <span class="quiet">{coming || 'Read a section to add cards.'}</span>
      </p>
      {action && <Button href={href(action.path)}>{action.kind === 'more' ? STUDY_MORE.label : 'Cram'}</Button>}
    </div>
  );
}
