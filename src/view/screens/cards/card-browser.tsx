import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { getReviewAction } from '#view/features/cards/study-actions.ts';
import { describeWaitingCards } from '#view/features/day/waiting-cards-text.ts';
import { FilterField } from '#view/features/page/filter-field.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { type CardFilter, emptyCardFilter } from '#study/cards/card-filter.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { CardFilters } from './card-filters.tsx';
import { CardRows } from './card-rows.tsx';
import { CardsFooter } from './cards-footer.tsx';
import type { CardsModel } from './cards-model.ts';
import styles from './cards-screen.module.css';
import { CramButton } from './cram-button.tsx';
import { findRetiredMatches, RetiredMatches } from './retired-matches.tsx';
import { SelectionBar } from './selection-bar.tsx';

interface CardListProps {
  readonly model: CardsModel;
  readonly modules: readonly ModuleSummary[];
  readonly onOpenCard: (id: string) => void;
}

/** The title to show when the list is empty, by the filter's query string. */
const emptyTitles: Readonly<Record<string, string>> = {
  '?from=mine': 'You have no cards of your own yet',
  '?show=due': 'No cards are left in today’s review',
};

interface CardBrowserProps extends CardListProps {
  /**
   * The deck list, which is shown instead of the cards until the learner searches. Both views use the same search
   * field, so it keeps the focus.
   */
  readonly deckListView: VNode | false;
  /** Called when the learner uses a filter. After that, clearing the search no longer brings the decks back. */
  readonly onFilter: () => void;
}

/** All cards in one list, with a search field and filters. */
export function CardBrowser({ model, modules, onOpenCard, deckListView, onFilter }: CardBrowserProps): VNode {
  const list = model.list.value;
  const filter = model.filter.value;
  const updateFilter = (change: Partial<CardFilter>): void => {
    model.filter.value = { ...model.filter.value, ...change };
    model.outcome.value = null;
    const retiredCount = findRetiredMatches(list, model.filter.value.q).length;
    const retiredText = retiredCount > 0 ? ` and ${formatCount(retiredCount, 'retired card')}` : '';
    announce(formatCount(model.matchingCards.value.length, 'card') + retiredText);
  };
  // A filter control also calls `onFilter`. The search field doesn't, so clearing a search brings the decks back.
  const onChange = (change: Partial<CardFilter>): void => {
    onFilter();
    updateFilter(change);
  };
  return (
    <div class={styles.columns} data-decks={deckListView ? true : undefined}>
      <div class={styles.filters} data-print="no">
        <FilterField isCompact label="Search cards" value={filter.q} onInput={(q) => updateFilter({ q })} />
        {!deckListView && <CardFilters {...{ modules, list, filter, onChange }} />}
      </div>
      <div class={`page ${styles.results}`}>
        <StorageNotice error={model.error.value} onRetry={() => void model.retry()} />
        {deckListView || (
          <>
            <MatchingCards {...{ model, modules, onOpenCard }} onShowAll={() => onChange(emptyCardFilter)} />
            <CardsFooter model={model} />
          </>
        )}
      </div>
    </div>
  );
}

/** The cards that match the filter, below any retired cards that match the search. */
function MatchingCards({
  model,
  modules,
  onOpenCard,
  onShowAll,
}: CardListProps & { readonly onShowAll: () => void }): VNode {
  const list = model.list.value;
  const matchingCards = model.matchingCards.value;
  const selectedIds = model.selectedIds.value;
  const query = serialiseCardFilter(model.filter.value);
  if (!list) return <FirstRows {...{ model, modules, onOpenCard }} />;
  const retiredMatches = findRetiredMatches(list, model.filter.value.q);
  const retiredSection = retiredMatches.length > 0 ? <RetiredMatches matches={retiredMatches} /> : null;
  if (matchingCards.length === 0) {
    const waitingText = query === '?show=due' && describeWaitingCards(list.collection);
    return (
      retiredSection ?? (
        <EmptyState
          title={emptyTitles[query] ?? 'No matching cards'}
          action={<Button onClick={onShowAll}>Show all cards</Button>}
        >
          {waitingText ? `${waitingText}.` : undefined}
        </EmptyState>
      )
    );
  }
  return (
    <>
      {retiredSection}
      <SelectionBar model={model}>
        <ReviewButton model={model} />
        <CramButton model={model} />
      </SelectionBar>
      <CardRows
        {...{ cards: matchingCards, query, selectedIds, modules }}
        collection={list.collection}
        onPress={selectedIds ? model.toggleSelected : onOpenCard}
      />
    </>
  );
}

function ReviewButton({ model }: Pick<CardListProps, 'model'>): VNode | null {
  const list = model.list.value;
  const matchingCards = model.matchingCards.value;
  const action = useMemo(() => list && getReviewAction(list, model.filter.value, matchingCards), [matchingCards]);
  if (!action) return null;
  // This row is too narrow on a phone for the label's last word, so only screen readers get it.
  const lastSpaceIndex = action.label.lastIndexOf(' ');
  return (
    <Button variant="quiet" href={href(action.path)}>
      {action.label.slice(0, lastSpaceIndex)}
      <span class="hidden-text">{action.label.slice(lastSpaceIndex)}</span>
    </Button>
  );
}

/**
 * Shows the first page of a very long list while the rest is loading. That page only has the learner's newest own
 * cards, so any filter other than "Mine" has to wait for the full list.
 */
function FirstRows({ model, modules, onOpenCard }: CardListProps): VNode | null {
  const firstPage = model.firstPage.value;
  const query = serialiseCardFilter(model.filter.value);
  if (firstPage === null || model.error.value) return null;
  if (query !== '' && query !== '?from=mine') return <p class="quiet">Searching your cards…</p>;
  return (
    <>
      <div class={`row ${styles.bar}`}>
        <h2>{formatCount(firstPage.count + (query === '' ? firstPage.collection.deck.cards.length : 0), 'card')}</h2>
      </div>
      <CardRows
        cards={firstPage.own}
        selectedIds={null}
        collection={firstPage.collection}
        {...{ query, modules, onPress: onOpenCard }}
      />
    </>
  );
}
