import type { RefObject, VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { filterCards, emptyCardFilter } from '#study/cards/card-filter.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { href } from '#device/services/browser/navigation-service.ts';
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

/** `load` is empty on purpose: the view loads the index after it has opened, so that the field can be used at once. */
export const searchScreen: Screen<null> = {
  load: () => Promise.resolve(null),
  title: () => 'Search',
  View: SearchView,
};

function SearchView() {
  const services = useServices();
  const { navigation } = services;
  const readQueryFromUrl = () => new URLSearchParams(navigation.currentUrl().query).get('q') ?? '';
  const model = useMemo(() => createSearchModel(services), []);
  const inputRef = useRef<HTMLInputElement>(null);
  const { query, index } = model.state.value;
  useLayoutEffect(() => {
    // Someone who opens the search without a query wants to type one.
    if (readQueryFromUrl() === '') inputRef.current?.focus();
  }, []);
  useEffect(() => {
    void model.load();
    model.searchNow(readQueryFromUrl());
  }, []);

  const { notes } = useNotes();
  const cards = useCardList();
  const userTextIndex = useMemo(() => buildUserTextIndex(notes ?? [], cards), [notes, cards]);
  const results = useMemo(
    () => (index === null || query.trim() === '' ? null : searchCourse(index, query, userTextIndex)),
    [index, query, userTextIndex],
  );
  const resultCount = results?.matches.length ?? null;
  // Don't report a word as missing until the learner's notes and cards have loaded, because it may be in them. `cards`
  // is `undefined` while loading, and `null` if loading failed.
  const missingWordsNote = results && notes && cards !== undefined ? describeMissingWords(query, results) : '';
  useEffect(() => {
    if (resultCount !== null) announce(`${missingWordsNote} ${formatCount(resultCount, 'result')}`.trim());
  }, [resultCount, query, missingWordsNote]);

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
      <SearchField model={model} resultCount={resultCount} inputRef={inputRef} />
      {model.state.value.isUnavailable && <IndexUnavailableNotice model={model} />}
      {query.trim() === '' && <SearchIntro />}
      {query.trim() !== '' && index === null && !model.state.value.isUnavailable && <p class="quiet">Searching…</p>}
      {resultCount === 0 && <NothingFound query={query.trim()} />}
      {missingWordsNote !== '' && resultCount !== 0 && (
        <Notice>
          <span class={styles.missing}>{missingWordsNote}</span>
        </Notice>
      )}
      {results && resultCount !== 0 && <SearchResultList query={query} results={results} />}
      {results && cards && <AllCardsLink cards={cards} query={query.trim()} />}
    </div>
  );
}

interface SearchFieldProps {
  readonly model: SearchModel;
  readonly resultCount: number | null;
  readonly inputRef: RefObject<HTMLInputElement | null>;
}

/** Only this component reads the typed text, so a keystroke doesn't re-render the results. */
function SearchField({ model, resultCount, inputRef }: SearchFieldProps): VNode {
  const { navigation } = useServices();
  const handleInput = (text: string): void => {
    model.setInputText(text);
    // Keep the query in the URL, so that going back from a result restores the results.
    navigation.rewriteUrl({ query: text.trim() && `?q=${encodeURIComponent(text.trim())}` });
  };
  return (
    <FilterField
      label="A word, a symptom or a question"
      value={model.inputText.value}
      onInput={handleInput}
      count={resultCount === null ? undefined : formatCount(resultCount, 'result')}
      elementRef={inputRef}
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

function SearchIntro() {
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

function IndexUnavailableNotice({ model }: { readonly model: SearchModel }) {
  return (
    <Notice actions={<Button onClick={() => void model.load()}>Try again</Button>}>
      <DownloadFailureText offlineMessage="The search index isn’t on this device yet. Go online to download it." />
    </Notice>
  );
}

/**
 * Says which of the query's words weren't found anywhere, and what was searched for instead. Empty if all were found.
 */
function describeMissingWords(query: string, { matches, words }: SearchResults): string {
  // `words` are normalised, so look up how the learner typed each one in order to quote it.
  const typedWords: readonly string[] = query.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const getTypedSpelling = (word: string): string =>
    typedWords.find((typedWord) => normaliseForSearch(typedWord) === word) ?? word;
  const missingWords = words.filter(({ isMissing }) => isMissing).map(({ word }) => `“${getTypedSpelling(word)}”`);
  if (missingWords.length === 0) return '';
  const notFoundText = `${formatList(missingWords)} ${missingWords.length === 1 ? 'was' : 'were'} not found anywhere.`;
  const searchedWords = words.flatMap(({ word, isMissing, replacement }) =>
    isMissing ? (replacement ?? []) : getTypedSpelling(word),
  );
  if (matches.length === 0 || searchedWords.length === 0) return notFoundText;
  const hasDroppedWords = searchedWords.length < words.length;
  return `${notFoundText} The results are ${hasDroppedWords ? 'only ' : ''}for “${searchedWords.join(' ')}”.`;
}
