import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { getCramAction, getReviewAction } from '#view/features/cards/study-actions.ts';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { STUDY_MORE_LINK } from '#view/features/day/task-labels.ts';
import { LevelMeter } from '#view/features/memory/level-meter.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import gridStyles from '#view/features/page/tile-grid.module.css';
import { listStartedCardRows, computeConceptLevels } from '#study/progress/memory/concept-level.ts';
import { isDueBy } from '#study/scheduling/next-day.ts';
import { getConceptCards } from '#study/planner/concept-cards.ts';
import { emptyCardFilter } from '#device/services/cards/card-filter.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { countCardsByDeck, type DeckCounts, emptyDeckCounts } from '#device/services/cards/decks.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { getDayPlan } from '#study/planner/day-plan.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { CardsFooter } from './cards-footer.tsx';
import type { CardsModel } from './cards-model.ts';
import styles from './decks.module.css';
import {
  type CardsData,
  listConceptDecks,
  deeperDeck,
  toNamedImportDecks,
  type NamedDeck,
  getDeckPath,
  writtenDeck,
} from './named-decks.ts';
import { ALL_CARDS_QUERY } from './use-cards-url.ts';

interface DeckListProps {
  readonly model: CardsModel;
  readonly data: CardsData;
}

/**
 * Lists all decks, each with its share of today's review. The counts are left out while a very long card list is still
 * loading.
 */
export function DeckList({ model, data }: DeckListProps): VNode | null {
  const list = model.list.value;
  const counts = useMemo(() => (list ? countCardsByDeck(list) : new Map<string, DeckCounts>()), [list]);
  if (!list && !model.firstPage.value) return null;
  const deeperCounts = counts.get(deeperDeck.id);
  const total = [...counts.values()].reduce((sum, { cards }) => sum + cards, 0);
  return (
    <>
      <div class={styles.decks} role="group" aria-label="Decks">
        <RowList>
          {list ? <OwnDecks {...{ list, counts }} /> : <p class={`quiet ${styles.loading}`}>Loading your decks…</p>}
        </RowList>
        <ConceptTiles {...{ data, list, counts }} />
        <RowList>
          {deeperCounts && (
            <DeckRow deck={deeperDeck} today={deeperCounts.today}>
              {formatCount(deeperCounts.cards, 'optional card')}
              {deeperCounts.started > 0 && ` · ${deeperCounts.started} started`}
            </DeckRow>
          )}
          <LinkRow href={href(`/cards/${ALL_CARDS_QUERY}`)}>
            <b class={styles.name}>Browse all cards </b>
            <span class="quiet">Search and filter{list && ` ${formatCount(total, 'card')}`}</span>
          </LinkRow>
        </RowList>
      </div>
      <CardsFooter model={model}>{list && <TodayActions list={list} />}</CardsFooter>
    </>
  );
}

interface OwnDecksProps {
  readonly list: CardList;
  readonly counts: ReadonlyMap<string, DeckCounts>;
}

function OwnDecks({ list, counts }: OwnDecksProps): VNode {
  const importedDecks = useMemo(() => toNamedImportDecks(list), [list]);
  const decks = counts.has(writtenDeck.id) ? [writtenDeck, ...importedDecks] : importedDecks;
  return (
    <>
      {decks.map((deck) => {
        const { today, cards: cardCount } = counts.get(deck.id) ?? emptyDeckCounts;
        return (
          <DeckRow key={deck.id} {...{ deck, today }}>
            {deck.imported && 'Imported · '}
            {cardCount > 0 ? formatCount(cardCount, 'card') : 'all its cards count in older decks'}
          </DeckRow>
        );
      })}
    </>
  );
}

interface ConceptTilesProps extends Pick<OwnDecksProps, 'counts'> {
  readonly data: CardsData;
  readonly list: CardList | null;
}

function ConceptTiles({ data, list, counts }: ConceptTilesProps): VNode {
  const levels = useMemo(() => list && computeConceptLevels(list.collection), [list]);
  const renderStatus = (conceptId: string, { today: todayCount, cards: cardCount }: DeckCounts): ComponentChildren => {
    if (!list || !levels) return null;
    // An earlier module can introduce a few of a concept's cards. If any are due, "Not started" would be misleading, so
    // show the number of cards instead.
    if (levels.has(conceptId) || (todayCount === 0 && !hasDueCard(conceptId, list))) {
      return <LevelMeter level={levels.get(conceptId)} />;
    }
    return formatCount(cardCount, 'card');
  };
  const decks = listConceptDecks(data).filter(({ id }) => !list || counts.has(id));
  return (
    <ul class={gridStyles.above}>
      {decks.map((deck) => (
        <li key={deck.id}>
          <Tile
            href={href(getDeckPath(deck))}
            hue={deck.hue}
            layout="above"
            picture={<DrawingView drawing={deck.concept?.drawing} isDecorative />}
            title={deck.name}
            note={
              <span class={styles.standing}>
                {renderStatus(deck.concept?.id ?? '', counts.get(deck.id) ?? emptyDeckCounts)}
                <TodayBadge count={counts.get(deck.id)?.today ?? 0} />
              </span>
            }
          />
        </li>
      ))}
    </ul>
  );
}

const hasDueCard = (conceptId: string, { collection: { deck, rows, today } }: CardList): boolean =>
  listStartedCardRows(getConceptCards(deck, conceptId), rows).some(
    (row) => !row.isSuspended && isDueBy(row, today, today),
  );

interface DeckRowProps {
  readonly deck: NamedDeck;
  /** How many of the deck's cards are in today's review. */
  readonly today: number;
  readonly children: ComponentChildren;
}

const DeckRow = ({ deck, today, children }: DeckRowProps): VNode => (
  <LinkRow href={href(getDeckPath(deck))} end={today > 0 ? <TodayBadge count={today} /> : undefined}>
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

/** Offers today's review. If there isn't one, says what's coming up and offers a way to keep studying. */
function TodayActions({ list }: { readonly list: CardList }): VNode {
  const { action, upcomingText } = useMemo(() => {
    const studyAction = getReviewAction(list, emptyCardFilter) ?? getCramAction(list, emptyCardFilter, list.cards);
    return {
      action: studyAction,
      upcomingText: studyAction?.kind === 'review' ? '' : describeUpcomingPlan(list.collection),
    };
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
  const { tasks, open: openTasks } = getDayPlan(list.collection);
  const isReviewed = tasks.some(({ kind }) => kind === 'reviewDone');
  const reviewStatus = isReviewed ? 'Today’s review is done' : 'Nothing to review now';
  return (
    <div class={styles.actions}>
      <p>
        <b class={styles.name}>{tasks.length > 0 && openTasks.length === 0 ? 'Done for today' : reviewStatus} </b>
        <span class="quiet">{upcomingText || 'Read a section to add cards.'}</span>
      </p>
      {action && <Button href={href(action.path)}>{action.kind === 'more' ? STUDY_MORE_LINK.label : 'Cram'}</Button>}
    </div>
  );
}
