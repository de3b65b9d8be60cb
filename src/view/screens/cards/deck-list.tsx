import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { getActionVariant, getCramAction, getReviewAction } from '#view/features/cards/study-actions.ts';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { STUDY_MORE_LINK } from '#view/features/day/task-labels.ts';
import { describeWaitingCards } from '#view/features/day/waiting-cards-text.ts';
import { MasteredTick } from '#view/features/mastery/mastered-tick.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { type ConceptMastery, computeMastery } from '#study/progress/mastery/mastery.ts';
import { emptyCardFilter } from '#study/cards/card-filter.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { countCardsByDeck, type DeckCounts, emptyDeckCounts } from '#study/cards/decks.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { getDayPlan } from '#study/planner/day-plan.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CardsFooter } from './cards-footer.tsx';
import type { CardsModel } from './cards-model.ts';
import styles from './decks.module.css';
import {
  type CardsData,
  listConceptDecks,
  optionalCardsDeck,
  toNamedImportDecks,
  type NamedDeck,
  getDeckPath,
  learnerWrittenDeck,
} from './named-decks.ts';
import { ALL_CARDS_QUERY } from './use-cards-url.ts';

interface DeckListProps {
  readonly model: CardsModel;
  readonly data: CardsData;
}

/**
 * Lists the decks, each with the number of its cards in today's review: the learner's own, one for each key concept,
 * and "Go deeper". While a very long card list is still loading, it only shows the key concepts, without counts.
 */
export function DeckList({ model, data }: DeckListProps): VNode | null {
  const list = model.list.value;
  const countsByDeckId = useMemo(() => (list ? countCardsByDeck(list) : new Map<string, DeckCounts>()), [list]);
  if (!list && !model.firstPage.value) return null;
  const deeperCounts = countsByDeckId.get(optionalCardsDeck.id);
  const totalCardCount = [...countsByDeckId.values()].reduce((sum, { cards: cardCount }) => sum + cardCount, 0);
  const deletedCount = list?.own.filter(({ isDeleted }) => isDeleted).length ?? 0;
  return (
    <>
      <div class={styles.decks} role="group" aria-label="Decks">
        <RowList>
          {list ? (
            <OwnDecks {...{ list, countsByDeckId }} />
          ) : (
            <p class={`quiet ${styles.loading}`}>Loading your decks…</p>
          )}
        </RowList>
        <ConceptDecks {...{ data, list, countsByDeckId }} />
        <RowList>
          {deeperCounts && (
            <DeckRow deck={optionalCardsDeck} todayCount={deeperCounts.today}>
              {formatCourseCounts(deeperCounts, 'optional card')}
            </DeckRow>
          )}
          <LinkRow href={href(`/cards/${ALL_CARDS_QUERY}`)}>
            <b class={styles.name}>Browse all cards </b>
            <span class="quiet">Search and filter{list && ` ${formatCount(totalCardCount, 'card')}`}</span>
          </LinkRow>
          {deletedCount > 0 && (
            <LinkRow href={href(`/cards/${serialiseCardFilter({ show: 'deleted' })}`)}>
              <b class={styles.name}>Deleted cards </b>
              <span class="quiet">{formatCount(deletedCount, 'card')} that you can restore</span>
            </LinkRow>
          )}
        </RowList>
      </div>
      <CardsFooter model={model}>{list && <TodayActions list={list} />}</CardsFooter>
    </>
  );
}

interface OwnDecksProps {
  readonly list: CardList;
  readonly countsByDeckId: ReadonlyMap<string, DeckCounts>;
}

/** The learner's decks: the cards that they wrote, if there are any, and then each imported deck. */
function OwnDecks({ list, countsByDeckId }: OwnDecksProps): VNode {
  const importedDecks = useMemo(() => toNamedImportDecks(list), [list]);
  const decks = countsByDeckId.has(learnerWrittenDeck.id) ? [learnerWrittenDeck, ...importedDecks] : importedDecks;
  return (
    <>
      {decks.map((deck) => {
        const { today: todayCount, cards: cardCount } = countsByDeckId.get(deck.id) ?? emptyDeckCounts;
        return (
          <DeckRow key={deck.id} {...{ deck, todayCount }}>
            {deck.imported && 'Imported · '}
            {cardCount > 0 ? formatCount(cardCount, 'card') : 'all its cards count in older decks'}
          </DeckRow>
        );
      })}
    </>
  );
}

interface ConceptDecksProps extends Pick<OwnDecksProps, 'countsByDeckId'> {
  readonly data: CardsData;
  readonly list: CardList | null;
}

/** A row for each key concept's deck, with a tick if the concept is mastered. */
function ConceptDecks({ data, list, countsByDeckId }: ConceptDecksProps): VNode {
  const masteries = useMemo(() => (list ? computeMastery(list.collection) : []), [list]);
  const decks = listConceptDecks(data).filter(({ id }) => !list || countsByDeckId.has(id));
  return (
    <RowList>
      {decks.map((deck) => {
        const counts = countsByDeckId.get(deck.id);
        const mastery = masteries.find(({ concept }) => concept.id === deck.concept?.id);
        return (
          <DeckRow key={deck.id} deck={deck} todayCount={counts?.today ?? 0} mastery={mastery}>
            {counts && formatCourseCounts(counts, 'card')}
          </DeckRow>
        );
      })}
    </RowList>
  );
}

/** For example, "20 cards · 8 not seen yet". */
function formatCourseCounts({ cards, started }: DeckCounts, noun: string): string {
  if (started === cards) return formatCount(cards, noun);
  return `${formatCount(cards, noun)} · ${started > 0 ? `${cards - started} ` : ''}not seen yet`;
}

interface DeckRowProps {
  readonly deck: NamedDeck;
  /** How many of the deck's cards are in today's review. */
  readonly todayCount: number;
  readonly mastery?: ConceptMastery | undefined;
  readonly children: ComponentChildren;
}

const DeckRow = ({ deck, todayCount, mastery, children }: DeckRowProps): VNode => (
  <LinkRow href={href(getDeckPath(deck))} end={todayCount > 0 ? <TodayBadge count={todayCount} /> : undefined}>
    <b class={styles.name}>
      <bdi>{deck.name}</bdi>
      <MasteredTick mastery={mastery} />{' '}
    </b>
    <span class="quiet">{children}</span>
  </LinkRow>
);

function TodayBadge({ count }: { readonly count: number }): VNode {
  return (
    <span class={styles.badge}>
      <span class="hidden-text">, </span>
      {count} today
    </span>
  );
}

/** Offers today's review and Cram. If there's no review, says what's coming up and offers a way to keep studying. */
function TodayActions({ list }: { readonly list: CardList }): VNode {
  const { action, cramPath, outlook } = useMemo(() => {
    const cramAction = getCramAction(list, emptyCardFilter, list.cards);
    const studyAction = getReviewAction(list, emptyCardFilter) ?? cramAction;
    return {
      action: studyAction,
      cramPath: cramAction?.path,
      outlook: studyAction?.kind === 'review' ? '' : describeOutlook(list),
    };
  }, [list]);
  if (action?.kind === 'review') {
    return (
      <div class={styles.actions}>
        {cramPath && <Button href={href(cramPath)}>Cram</Button>}
        <Button variant={getActionVariant(action, list)} href={href(action.path)}>
          {action.label}
        </Button>
      </div>
    );
  }
  const { tasks, open: openTasks } = getDayPlan(list.collection);
  const isReviewed = tasks.some(({ kind }) => kind === 'reviewDone');
  const reviewStatus = isReviewed ? 'Today’s review is done' : 'No review is planned';
  return (
    <div class={styles.actions}>
      <p>
        <b class={styles.name}>{tasks.length > 0 && openTasks.length === 0 ? 'Done for today' : reviewStatus} </b>
        <span class="quiet">{outlook}</span>
      </p>
      {action && <Button href={href(action.path)}>{action.kind === 'more' ? STUDY_MORE_LINK.label : 'Cram'}</Button>}
    </div>
  );
}

function describeOutlook({ collection }: CardList): string {
  const waitingText = describeWaitingCards(collection);
  return waitingText ? `${waitingText}.` : describeUpcomingPlan(collection) || 'Read a section to add cards.';
}
