/**
 * Hooks that store a list's state in its history entry, so that it comes back as the learner left it. The router itself
 * restores open `<details>` elements, the scroll position and the focus.
 */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';

const FILTER_TEXT_KEY: HistoryStateKey<string> = { name: 'findWords' };

/** Returns the text in a list's filter field, and a function that sets it. */
export function useFilterText(): readonly [string, (text: string) => void] {
  const { navigation } = useServices();
  const [text, setText] = useState('');
  useLayoutEffect(() => setText(navigation.entryState(FILTER_TEXT_KEY) ?? ''), []);
  const updateText = (newText: string): void => {
    setText(newText);
    navigation.setEntryState(FILTER_TEXT_KEY, newText);
  };
  return [text, updateText];
}

interface VisibleRows<List> {
  /** The ref to attach to the element whose children are the rows. */
  readonly list: RefObject<List | null>;
  /** How many rows to render. */
  readonly count: number;
  /** Shows more rows, and moves the focus to the first new one. */
  readonly showMore: (addedCount: number) => void;
}

const VISIBLE_ROWS_KEY: HistoryStateKey<{ readonly query: string; readonly count: number }> = { name: 'shownRows' };

/** Tracks how many rows of a long list are rendered. A new query resets the count. The list mustn't be prerendered. */
export function useVisibleRows<List extends HTMLElement>(query: string, initialCount: number): VisibleRows<List> {
  const { navigation } = useServices();
  /** `undefined` until the learner has asked for more rows. */
  const [expansion, setExpansion] = useState(() => navigation.entryState(VISIBLE_ROWS_KEY));
  const list = useRef<List>(null);
  /**
   * The index of the first row that `showMore` added. It's 0 until then, so that a restored count doesn't move the
   * focus.
   */
  const firstAddedIndex = useRef(0);
  if (expansion && expansion.query !== query) setExpansion(undefined);
  useLayoutEffect(() => {
    navigation.setEntryState(VISIBLE_ROWS_KEY, expansion);
    if (expansion && firstAddedIndex.current > 0) {
      list.current?.children[firstAddedIndex.current]?.querySelector<HTMLElement>('a, button, input')?.focus();
    }
  }, [expansion]);
  const count = expansion?.query === query ? expansion.count : initialCount;
  const showMore = (addedCount: number): void => {
    firstAddedIndex.current = count;
    setExpansion({ query, count: count + addedCount });
  };
  return { list, count, showMore };
}
