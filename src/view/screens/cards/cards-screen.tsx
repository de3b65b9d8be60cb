import { counted } from '#base/counted.ts';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import { useCardDialog } from '#features/cards/use-card-dialog.tsx';
import { type CardFilter, noFilter, queryOfFilter } from '#services/cards/card-filter.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { EmptyState } from '#ui/layout/empty-state.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { FindField } from '#features/page/find-field.tsx';
import { PageHeader } from '#features/page/page-header.tsx';
import { useWatched } from '#features/page/screen-model.ts';
import type { Screen } from '#features/page/screen.ts';
import { StorageNotice } from '#features/saving/storage-notice.tsx';
import { CardDetails } from './card-details.tsx';
import { CardFilters } from './card-filters.tsx';
import { CardRows } from './card-rows.tsx';
import { CardsFoot } from './cards-foot.tsx';
import { type CardsModel, createCardsModel } from './cards-model.ts';
import styles from './cards-screen.module.css';
import { CramButton } from './cram-button.tsx';
import { DeckRows } from './deck-rows.tsx';
import { ImportRows } from './import-rows.tsx';
import { ReviewButton } from './review-button.tsx';
import { useCardsAddress } from './use-cards-address.ts';

export const cardsScreen: Screen<TrackIndex> = {
  load: async (_params, content) => {
    // The model reads the deck itself. It is loaded here too, so that the page says so if the deck is unavailable.
    const [track] = await Promise.all([content.track(), content.deck()]);
    return track;
  },
  title: () => 'Flashcards',
  View: CardsView,
};

/** What an empty list says, by the query of its filter. */
const emptyTitles: Readonly<Record<string, string>> = {
  '?from=mine': 'You have no cards of your own yet',
  '?show=due': 'No cards are left in today’s review',
};

function CardsView({ data: course }: { readonly data: TrackIndex }) {
  const { modules } = course;
  const model = useWatched(createCardsModel);
  const { showsDecks, openId, setOpenId } = useCardsAddress(model);
  const [list, filter] = [model.list.value, model.filter.value];
  const find = (part: Partial<CardFilter>) => {
    model.filter.value = { ...model.filter.value, ...part };
    model.outcome.value = null;
    announce(counted(model.found.value.length, 'card'));
  };
  const change = (part: Partial<CardFilter>) => {
    model.staysInList.value = true;
    find(part);
  };
  const newCard = useNewCard(model);
  const { queue, own } = list ?? model.first.value ?? {};
  const opened = openId === '' ? undefined : (list?.cards ?? own)?.find(({ card }) => card.id === openId);
  return (
    // Orca jumps to any `select` that appears, unless it shares an article with the focus.
    <article
      class={`page ${styles.screen}`}
      data-hue={modules.find(({ id }) => id === filter.module)?.hue}
      data-columns
    >
      <PageHeader
        title="Flashcards"
        back={showsDecks ? { path: '/practise/', name: 'Practise' } : { path: '/cards/', name: 'All decks' }}
        end={
          <div class={styles.adding}>
            <Button variant="quiet" href={href('/cards/import/')}>
              Import
            </Button>
            {newCard.button}
          </div>
        }
      />
      <div class={styles.columns}>
        <div class={styles.filters} data-print="no">
          <FindField isCompact label="Search all cards" value={filter.q} onInput={(q) => find({ q })} />
          {!showsDecks && <CardFilters modules={modules} list={list} filter={filter} onChange={change} />}
        </div>
        <div class={`page ${styles.results}`}>
          <StorageNotice error={model.error.value} onRetry={() => void model.retry()} />
          {showsDecks ? (
            <DeckRows {...{ model, course }} />
          ) : (
            <FoundCards {...{ model, modules }} onPress={setOpenId} onChange={change} />
          )}
          <CardsFoot model={model} />
        </div>
      </div>
      {newCard.dialog}
      {queue && opened && (
        <CardDetails
          key={openId}
          listed={opened}
          queue={queue}
          onClose={() => setOpenId('')}
          onApply={(chosen) => {
            setOpenId('');
            void model.apply(chosen);
          }}
        />
      )}
    </article>
  );
}

interface FoundCardsProps extends FirstRowsProps {
  readonly onChange: (part: Partial<CardFilter>) => void;
}

function FoundCards({ model, modules, onPress, onChange }: FoundCardsProps) {
  const [list, found, ticked] = [model.list.value, model.found.value, model.ticked.value];
  const query = queryOfFilter(model.filter.value);
  if (!list) return <FirstRows {...{ model, modules, onPress }} />;
  return (
    <>
      {!ticked && <ImportRows {...{ model, list }} onShow={(from) => onChange({ ...noFilter, from })} />}
      {found.length > 0 ? (
        <>
          <SelectionBar model={model} />
          <CardRows
            {...{ found, query, ticked, modules }}
            queue={list.queue}
            onPress={ticked ? model.toggle : onPress}
          />
        </>
      ) : (
        <EmptyState
          title={emptyTitles[query] ?? 'No matching cards'}
          action={<Button onClick={() => onChange(noFilter)}>Show all cards</Button>}
        />
      )}
    </>
  );
}

function SelectionBar({ model }: { readonly model: CardsModel }) {
  const { found, ticked, chosen } = model;
  const isAll = chosen.value.length === found.value.length;
  const tickAll = () => (ticked.value = new Set(isAll ? [] : found.value.map(({ card }) => card.id)));
  return (
    <div class={`row ${styles.bar}`}>
      <h2>
        {ticked.value
          ? `${chosen.value.length} of ${found.value.length} selected`
          : counted(found.value.length, 'card')}
      </h2>
      {!ticked.value && <ReviewButton model={model} />}
      {!ticked.value && <CramButton model={model} />}
      {ticked.value && (
        <Button variant="quiet" onClick={tickAll}>
          {isAll ? 'None' : 'All'}
        </Button>
      )}
      <Button
        key="mode"
        variant="quiet"
        onClick={() => {
          ticked.value = ticked.value ? null : new Set();
          announce(ticked.value ? 'Each card now has a checkbox.' : 'Selection cleared.');
        }}
      >
        {ticked.value ? 'Cancel' : 'Select'}
      </Button>
    </div>
  );
}

/** Returns the button and its dialog apart, because the button stands in the header. */
function useNewCard(model: CardsModel) {
  const { from, concept, tag } = model.filter.value;
  const { open, dialog } = useCardDialog((words) => {
    // The new card takes the filter's concept and tag, and the other filters would hide it.
    model.filter.value = { ...noFilter, from: from === 'mine' ? 'mine' : '', concept, tag };
    model.staysInList.value = true;
    model.outcome.value = { words };
    scrollTo(0, 0);
  });
  const start = { concept, tags: tag === '' ? [] : [tag] };
  return {
    button: (
      <Button variant="quiet" onClick={() => open({ kind: 'new', start })}>
        New card
      </Button>
    ),
    dialog,
  };
}

interface FirstRowsProps {
  readonly model: CardsModel;
  readonly modules: readonly ModuleSummary[];
  readonly onPress: (id: string) => void;
}

/** The top of a very long list, until all of it is read. */
function FirstRows({ model, modules, onPress }: FirstRowsProps) {
  const [first, query] = [model.first.value, queryOfFilter(model.filter.value)];
  if (first === null || model.error.value) return null;
  if (query !== '' && query !== '?from=mine') return <p class="quiet">Searching your cards…</p>;
  return (
    <>
      <div class={`row ${styles.bar}`}>
        <h2>{counted(first.count + (query === '' ? first.queue.deck.cards.length : 0), 'card')}</h2>
      </div>
      <CardRows found={first.own} ticked={null} queue={first.queue} {...{ query, modules, onPress }} />
    </>
  );
}
