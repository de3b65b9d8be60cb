/** What a list keeps in its history entry, so that it comes back as it was left. The router keeps folds, scroll and focus. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { HistoryStateKey } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';

const FIND_WORDS: HistoryStateKey<string> = { name: 'findWords' };

/** The words in the field that filters a list. */
export function useFilterText(): readonly [string, (words: string) => void] {
  const { navigation } = useServices();
  const [words, setWords] = useState('');
  useLayoutEffect(() => setWords(navigation.entryState(FIND_WORDS) ?? ''), []);
  const keep = (typed: string): void => {
    setWords(typed);
    navigation.setEntryState(FIND_WORDS, typed);
  };
  return [words, keep];
}

interface ShownRows<List> {
  readonly list: RefObject<List | null>;
  readonly count: number;
  /** Gives the focus to the first of the added rows. */
  readonly showMore: (added: number) => void;
}

const SHOWN_ROWS: HistoryStateKey<{ readonly query: string; readonly count: number }> = { name: 'shownRows' };

/** How many rows of a long list are drawn. Another query begins the list anew. The list must not be prerendered. */
export function useVisibleRows<List extends HTMLElement>(query: string, firstCount: number): ShownRows<List> {
  const { navigation } = useServices();
  const [shown, setShown] = useState(() => navigation.entryState(SHOWN_ROWS));
  const list = useRef<List>(null);
  const firstAdded = useRef(0);
  if (shown && shown.query !== query) setShown(undefined);
  useLayoutEffect(() => {
    navigation.setEntryState(SHOWN_ROWS, shown);
    if (shown && firstAdded.current > 0) {
      list.current?.children[firstAdded.current]?.querySelector<HTMLElement>('a, button, input')?.focus();
    }
  }, [shown]);
  const count = shown?.query === query ? shown.count : firstCount;
  const showMore = (added: number): void => {
    firstAdded.current = count;
    setShown({ query, count: count + added });
  };
  return { list, count, showMore };
}
