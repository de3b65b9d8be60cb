import type { RefObject, VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { filterCards, emptyCardFilter, serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { normaliseForSearch } from '#study/text-search/find-words.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { ScreenHeader } from '#view/ui/layout/screen-header.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { searchCourse, type SearchResults } from '#study/text-search/rank.ts';
import { useNotes } from '#view/features/notes/use-notes.ts';
import { FilterField } from '#view/features/page/filter-field.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { buildUserTextIndex, useCardList } from './user-text-index.ts';
import { createSearchModel, type SearchModel } from './search-model.ts';
import { SearchResultList } from './search-results.tsx';
import styles from './search-screen.module.css';

/** Loads the index only after the screen has opened, so that the field can be used at once. */
export const searchScreen: Screen<null> = {
  load: () => Promise.resolve(null),
  title: () => 'Search',
  View: SearchView,
};

function SearchView() {
  const services = useServices();
  const { navigation } = services;
  const askedInAddress = () => new URLSearchParams(navigation.currentUrl().query).get('q') ?? '';
  const model = useMemo(() => createSearchModel(services), []);
  const field = useRef<HTMLInputElement>(null);
  const { query, index } = model.state.value;
  useLayoutEffect(() => {
    // Whoever opens an empty search wants to type.
    if (askedInAddress() === '') field.current?.focus();
  }, []);
  useEffect(() => {
    void model.load();
    model.find(askedInAddress());
  }, []);

  const { notes } = useNotes();
  const cards = useCardList();
  const own = useMemo(() => buildUserTextIndex(notes ?? [], cards), [notes, cards]);
  const results = useMemo(
    () => (index === null || query.trim() === '' ? null : searchCourse(index, query, own)),
    [index, query, own],
  );
  const count = results?.found.length ?? null;
  // Until the learner's own texts have been read, a word may still turn up in them.
  const missing = results && notes && cards !== undefined ? missingWordsNote(query, results) : '';
  useEffect(() => {
    if (count !== null) announce(`${missing} ${formatCount(count, 'result')}`.trim());
  }, [count, query, missing]);

  return (
    <div class={classNames('page', styles.page)}>
      <ScreenHeader
        title="Search"
        end={
          <Button variant="quiet" onClick={navigation.back}>
            Cancel
          </Button>
        }
      />
      <SearchField model={model} count={count} field={field} />
      {model.state.value.isUnavailable && <Unavailable model={model} />}
      {query.trim() === '' && <Beginning />}
      {query.trim() !== '' && index === null && !model.state.value.isUnavailable && <p class="quiet">Searching…</p>}
      {count === 0 && <NothingFound query={query.trim()} />}
      {missing !== '' && count !== 0 && (
        <Notice>
          <span class={styles.missing}>{missing}</span>
        </Notice>
      )}
      {results && count !== 0 && <SearchResultList query={query} results={results} />}
      {results && cards && <AllCardsLink cards={cards} query={query.trim()} />}
    </div>
  );
}

interface SearchFieldProps {
  readonly model: SearchModel;
  readonly count: number | null;
  readonly field: RefObject<HTMLInputElement | null>;
}

/** Only this component reads the typed text, so a key doesn't render the results again. */
function SearchField({ model, count, field }: SearchFieldProps): VNode {
  const { navigation } = useServices();
  const type = (words: string): void => {
    model.type(words);
    // Going back from a result then leads to the results.
    navigation.rewriteUrl({ query: words.trim() && `?q=${encodeURIComponent(words.trim())}` });
  };
  return (
    <FilterField
      label="A word, a symptom or a question"
      value={model.typed.value}
      onInput={type}
      count={count === null ? undefined : formatCount(count, 'result')}
      elementRef={field}
    />
  );
}

function AllCardsLink({ cards, query }: { readonly cards: CardList; readonly query: string }) {
  const count = filterCards(cards, { ...emptyCardFilter, q: query }).length;
  if (count === 0) return null;
  return (
    <Sheet tone="list">
      <LinkRow href={href(`/cards/${serialiseCardFilter({ q: query })}`)}>
        {formatCount(count, 'card')} with these words
      </LinkRow>
    </Sheet>
  );
}

function Beginning() {
  return (
    <p class="quiet">
      Search the whole course, even offline, or browse the <a href={href('/concepts/#glossary')}>glossary</a>.
    </p>
  );
}

function NothingFound({ query }: { readonly query: string }) {
  return (
    <EmptyState
      title={`Nothing found for “${query}”`}
      action={<Button href={href('/concepts/#glossary')}>Open the glossary</Button>}
    >
      Try a different or shorter word, or browse the glossary.
    </EmptyState>
  );
}

function Unavailable({ model }: { readonly model: SearchModel }) {
  return (
    <Notice actions={<Button onClick={() => void model.load()}>Try again</Button>}>
      <DownloadFailureText offlineWords="The search index isn’t on this device yet. Go online to download it." />
    </Notice>
  );
}

/** Says which words of the query occur nowhere, and what the results are about instead. Empty if all of them occur. */
function missingWordsNote(query: string, { found, words }: SearchResults): string {
  const spellings: readonly string[] = query.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const asTyped = (word: string): string => spellings.find((spelling) => normaliseForSearch(spelling) === word) ?? word;
  const missing = words.filter(({ isMissing }) => isMissing).map(({ word }) => `“${asTyped(word)}”`);
  if (missing.length === 0) return '';
  const absence = `${formatList(missing)} ${missing.length === 1 ? 'was' : 'were'} not found anywhere.`;
  const searched = words.flatMap(({ word, isMissing, replacement }) =>
    isMissing ? (replacement ?? []) : asTyped(word),
  );
  if (found.length === 0 || searched.length === 0) return absence;
  const isNarrower = searched.length < words.length;
  return `${absence} The results are ${isNarrower ? 'only ' : ''}for “${searched.join(' ')}”.`;
}
