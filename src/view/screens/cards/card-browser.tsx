import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { getReviewAction } from '#view/features/cards/study-actions.ts';
import { FilterField } from '#view/features/page/filter-field.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { type CardFilter, emptyCardFilter, serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import { href } from '#device/services/device/navigation-service.ts';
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

interface CardBrowserProps {
  readonly model: CardsModel;
  readonly modules: readonly ModuleSummary[];
  readonly onPress: (id: string) => void;
}

/** What an empty list says, by the query of its filter. */
const emptyTitles: Readonly<Record<string, string>> = {
  '?from=mine': 'You have no cards of your own yet',
  '?show=due': 'No cards are left in today’s review',
};

interface SearchedProps extends CardBrowserProps {
  /** Shown instead of the list until the learner searches. The field is the same in both, so it keeps the focus. */
  readonly decks: VNode | false;
  /** Called when a filter is used, after which an empty search no longer brings the decks back. */
  readonly onFilter: () => void;
}

/** All cards in one list, with a search field and filters. */
export function CardBrowser({ model, modules, onPress, decks, onFilter }: SearchedProps): VNode {
  const list = model.list.value;
  const filter = model.filter.value;
  const find = (part: Partial<CardFilter>): void => {
    model.filter.value = { ...model.filter.value, ...part };
    model.outcome.value = null;
    const retiredCount = findRetiredMatches(list, model.filter.value.q).length;
    const retiredWords = retiredCount > 0 ? ` and ${formatCount(retiredCount, 'retired card')}` : '';
    announce(formatCount(model.found.value.length, 'card') + retiredWords);
  };
  const onChange = (part: Partial<CardFilter>): void => {
    onFilter();
    find(part);
  };
  return (
    <div class={styles.columns} data-decks={decks ? true : undefined}>
      <div class={styles.filters} data-print="no">
        <FilterField isCompact label="Search cards" value={filter.q} onInput={(q) => find({ q })} />
        {!decks && <CardFilters {...{ modules, list, filter, onChange }} />}
      </div>
      <div class={`page ${styles.results}`}>
        <StorageNotice error={model.error.value} onRetry={() => void model.retry()} />
        {decks || (
          <>
            <FoundCards {...{ model, modules, onPress }} onShowAll={() => onChange(emptyCardFilter)} />
            <CardsFooter model={model} />
          </>
        )}
      </div>
    </div>
  );
}

function FoundCards({
  model,
  modules,
  onPress,
  onShowAll,
}: CardBrowserProps & { readonly onShowAll: () => void }): VNode {
  const list = model.list.value;
  const found = model.found.value;
  const ticked = model.ticked.value;
  const query = serialiseCardFilter(model.filter.value);
  if (!list) return <FirstRows {...{ model, modules, onPress }} />;
  const matches = findRetiredMatches(list, model.filter.value.q);
  const retired = matches.length > 0 ? <RetiredMatches matches={matches} /> : null;
  if (found.length === 0) {
    return (
      retired ?? (
        <EmptyState
          title={emptyTitles[query] ?? 'No matching cards'}
          action={<Button onClick={onShowAll}>Show all cards</Button>}
        />
      )
    );
  }
  return (
    <>
      {retired}
      <SelectionBar model={model}>
        <ReviewButton model={model} />
        <CramButton model={model} />
      </SelectionBar>
      <CardRows
        {...{ found, query, ticked, modules }}
        collection={list.collection}
        onPress={ticked ? model.toggle : onPress}
      />
    </>
  );
}

function ReviewButton({ model }: Pick<CardBrowserProps, 'model'>): VNode | null {
  const list = model.list.value;
  const found = model.found.value;
  const action = useMemo(() => list && getReviewAction(list, model.filter.value, found), [found]);
  if (!action) return null;
  // A phone has no room for the label's last word in this row.
  const cut = action.label.lastIndexOf(' ');
  return (
    <Button variant="quiet" href={href(action.path)}>
      {action.label.slice(0, cut)}
      <span class="hidden-text">{action.label.slice(cut)}</span>
    </Button>
  );
}

/** The top of a very long list, until all of it is read. */
function FirstRows({ model, modules, onPress }: CardBrowserProps): VNode | null {
  const first = model.first.value;
  const query = serialiseCardFilter(model.filter.value);
  if (first === null || model.error.value) return null;
  if (query !== '' && query !== '?from=mine') return <p class="quiet">Searching your cards…</p>;
  return (
    <>
      <div class={`row ${styles.bar}`}>
        <h2>{formatCount(first.count + (query === '' ? first.collection.deck.cards.length : 0), 'card')}</h2>
      </div>
      <CardRows found={first.own} ticked={null} collection={first.collection} {...{ query, modules, onPress }} />
    </>
  );
}
