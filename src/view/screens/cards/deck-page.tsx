import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { formatCount, pluralise } from '#base/plural.ts';
import {
  getActionVariant,
  getConceptAction,
  getCramAction,
  getReviewAction,
} from '#view/features/cards/study-actions.ts';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { formatIsoAsFullDate } from '#view/features/formatting/format-date.ts';
import { type DeckImport, parseImportLabelName, parseImportLabelTime } from '#study/progress/decks/imports.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { countCardsByDeck, emptyDeckCounts } from '#study/cards/decks.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { getPlannedReviewCards } from '#study/planner/day-plan.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { CardRows } from './card-rows.tsx';
import { CardsFooter } from './cards-footer.tsx';
import type { CardsModel } from './cards-model.ts';
import { DeckMenu } from './deck-menu.tsx';
import { DeckNameConflictNotice } from './deck-renaming.tsx';
import styles from './decks.module.css';
import type { CardsData, NamedDeck } from './named-decks.ts';
import { SelectionBar } from './selection-bar.tsx';

interface DeckPageProps {
  readonly model: CardsModel;
  readonly data: CardsData;
  /** `undefined` until the imports have loaded, or if the deck doesn't exist. */
  readonly deck: NamedDeck | undefined;
  readonly onOpenCard: (id: string) => void;
  readonly onNewCard: () => void;
}

/** A deck's page, with its counts, its main action and its cards. */
export function DeckPage({ model, data, deck, onOpenCard, onNewCard }: DeckPageProps): VNode {
  const list = model.list.value;
  const matchingCards = model.matchingCards.value;
  const selectedIds = model.selectedIds.value;
  const [isMenuOpen, setMenuOpen] = useState(false);
  // The cards in today's review come first.
  const sortedCards = useMemo(() => {
    const plannedIds = new Set(list ? getPlannedReviewCards(list.collection).map(({ card: cardId }) => cardId) : []);
    return [
      ...matchingCards.filter(({ card }) => plannedIds.has(card.id)),
      ...matchingCards.filter(({ card }) => !plannedIds.has(card.id)),
    ];
  }, [matchingCards]);
  return (
    <>
      <PageHeader
        title={deck?.name ?? 'Deck'}
        back={{ path: '/cards/', name: 'Flashcards' }}
        end={
          deck && <IconButton icon="more" label="Deck options" isDisabled={!list} onClick={() => setMenuOpen(true)} />
        }
      />
      <StorageNotice error={model.error.value} onRetry={() => void model.retry()} />
      {deck?.imported && <DeckNameConflictNotice model={model} imported={deck.imported} />}
      {!list && model.firstPage.value && <p class="quiet">Loading this deck…</p>}
      {list && deck && matchingCards.length > 0 && (
        <div class={styles.deck}>
          <DeckSummary {...{ deck, list }} listedCount={matchingCards.length} />
          <div class="stack">
            {selectedIds && <SelectionBar model={model} />}
            <CardRows
              cards={sortedCards}
              query={deck.id}
              collection={list.collection}
              modules={data.modules}
              onPress={selectedIds ? model.toggleSelected : onOpenCard}
              {...{ selectedIds, deck }}
            />
          </div>
        </div>
      )}
      {list && (!deck || matchingCards.length === 0) && <EmptyDeck deck={deck} />}
      <CardsFooter model={model}>
        {list && deck && matchingCards.length > 0 && <DeckActions {...{ model, list, deck }} />}
      </CardsFooter>
      {list && deck && isMenuOpen && (
        <DeckMenu {...{ model, list, deck, onNewCard }} onClose={() => setMenuOpen(false)} />
      )}
    </>
  );
}

function EmptyDeck({ deck }: Pick<DeckPageProps, 'deck'>): VNode {
  const action = deck?.imported ? (
    <Button href={href(`/cards/${serialiseCardFilter({ from: deck.id, show: 'deleted' })}`)}>See deleted cards</Button>
  ) : (
    <Button href={href('/cards/')}>See all decks</Button>
  );
  return (
    <EmptyState title={deck ? 'This deck has no cards' : 'This deck isn’t on this device'} action={action}>
      {!deck && 'It may have been removed, or imported on another device that hasn’t synced yet.'}
    </EmptyState>
  );
}

interface DeckProps {
  readonly deck: NamedDeck;
  readonly list: CardList;
}

/**
 * Shows the deck's counts and links. `listedCount` is the number of cards on the page. It exceeds the deck's own count
 * if an older import shares some of them, because a shared card counts towards the oldest deck.
 */
function DeckSummary({ deck, list, listedCount }: DeckProps & { readonly listedCount: number }): VNode {
  // The names `today` and `started` are shown to the learner, as the labels of these counts.
  const {
    today,
    started,
    cards: cardCount,
  } = useMemo(() => countCardsByDeck(list), [list]).get(deck.id) ?? emptyDeckCounts;
  const { concept, imported } = deck;
  const sharedCount = listedCount - cardCount;
  return (
    <div class={styles.summary}>
      {concept?.drawing && (
        <div class={styles.picture}>
          <DrawingView drawing={concept.drawing} />
        </div>
      )}
      <RowList>
        <ul class={styles.counts} aria-label="Counts">
          {Object.entries({ today, started, [pluralise(cardCount, 'card')]: cardCount }).map(([name, count]) => (
            <li key={name}>
              <b>{count}</b> <span class="quiet">{name}</span>
            </li>
          ))}
        </ul>
        {sharedCount > 0 && (
          <p class={`quiet ${styles.shared}`}>
            Plus {formatCount(sharedCount, 'card')} that an older deck also has. Shared cards are counted and reviewed
            there.
          </p>
        )}
        {concept && <LinkRow href={href(`/concepts/${concept.id}/`)}>See the concept card</LinkRow>}
        {imported && <UpdateRow imported={imported} />}
      </RowList>
    </div>
  );
}

function UpdateRow({ imported: { id, label } }: { readonly imported: DeckImport }): VNode {
  // Keep just the YYYY-MM-DD part.
  const date = parseImportLabelTime(label).slice(0, 10);
  return (
    <LinkRow href={href(`/cards/import/?update=${id}`)}>
      Update from a file{' '}
      <span class={`quiet ${styles.file}`}>
        <bdi>{parseImportLabelName(label)}</bdi>
        {date && `, imported ${formatIsoAsFullDate(date)}`}
      </span>
    </LinkRow>
  );
}

/** The deck's main action, which is normally its review. Cram is offered beside it, unless Cram is the main action. */
function DeckActions({ model, list, deck: { concept } }: DeckProps & { readonly model: CardsModel }): VNode | null {
  const filter = model.filter.value;
  const matchingCards = model.matchingCards.value;
  const [primaryAction, cramAction] = useMemo(() => {
    const availableCramAction = getCramAction(list, filter, matchingCards);
    return [
      concept
        ? getConceptAction(concept, list, filter)
        : (getReviewAction(list, filter, matchingCards) ?? availableCramAction),
      availableCramAction,
    ];
  }, [matchingCards]);
  if (!primaryAction) return null;
  return (
    <div class={styles.actions}>
      {cramAction && primaryAction.kind !== 'cram' && <Button href={href(cramAction.path)}>Cram</Button>}
      <Button variant={getActionVariant(primaryAction, list)} href={href(primaryAction.path)}>
        {primaryAction.label}
      </Button>
    </div>
  );
}
