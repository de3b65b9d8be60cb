/**
 * The client-side router. It follows links without loading a new document, and remembers each history entry's screen
 * state and page position. It doesn't know which pages exist.
 */
import { signal, type ReadonlySignal } from '@preact/signals';
import {
  CAME_FROM,
  PREVIOUS_PATH,
  href,
  type UrlParts,
  type NavigationService,
} from '#device/services/browser/navigation-service.ts';
import { toCanonicalPath } from './canonical-path.ts';
import { capturePagePosition, type PagePosition } from './scroll-and-focus.ts';

/** A navigation from one history entry to another. */
export interface HistoryNavigation {
  /** The destination, without the base path. */
  readonly path: string;
  /** False if the learner went back or forward to an existing entry. */
  readonly isNewEntry: boolean;
  /** True if Back or Forward led to the same screen with a different query, so the screen shows something else. */
  readonly hasQueryChanged?: boolean;
  /** The position to restore, if the learner is returning to a page that they left earlier. */
  readonly pagePosition: PagePosition | undefined;
}

export interface Router extends Omit<NavigationService, 'suppressUpdatePrompt'> {
  /** `null` until the learner leaves the entry that the app was opened at. */
  readonly lastNavigation: ReadonlySignal<HistoryNavigation | null>;
  /** Starts handling link clicks and the Back and Forward buttons. Returns a function that stops handling them. */
  readonly listen: () => () => void;
  /** Tells the router which page is on screen. That lags behind the URL while the next page is loading. */
  readonly setShownPath: (path: string) => void;
  /**
   * Creates the entry writers for the screen at `path`. They do nothing once the learner has left that screen, because
   * its data may still arrive afterwards.
   */
  readonly createEntryWriters: (path: string) => EntryWriters;
}

/** The functions that change the current history entry. */
type EntryWriters = Pick<NavigationService, 'replace' | 'rewriteUrl' | 'setEntryState'>;

/** The contents of `history.state`. An entry that the browser created, such as for a footnote, has no ID at first. */
type EntryState = Readonly<Record<string, unknown>> & { readonly id?: number | undefined };

interface HistoryEntry {
  readonly path: string;
  readonly query: string;
  readonly state: EntryState;
}

interface VisitedEntry extends HistoryEntry {
  readonly pagePosition: PagePosition;
}

/**
 * Returns the current path without the base path. It measures `href('/')` rather than a constant, because the minifier
 * would inline a constant's length, which would be wrong once `npm run export` has replaced the base path.
 */
export const currentPath = (): string => toCanonicalPath('/' + location.pathname.slice(href('/').length));

export function createRouter(): Router {
  const lastNavigation = signal<HistoryNavigation | null>(null);
  /** The entries that the learner has left, by ID, with the most recent last. */
  const visitedEntries = new Map<unknown, VisitedEntry>();
  /** The values of `isInMemory` keys, by key name, each with the ID of the entry that set it. */
  const inMemoryValues = new Map<string, { readonly id: unknown; readonly value: unknown }>();
  const urlListeners = new Set<() => void>();
  /** Tracked here, because by the time `popstate` fires, the browser has forgotten the entry that was left. */
  let currentEntry: HistoryEntry = { path: '', query: '', state: {} };
  /** The values that `setNextEntryState` has queued for the next entry. */
  let nextEntryState: EntryState = {};
  /** The path of the page on screen, as last passed to `setShownPath`. */
  let displayedPath: string | undefined;

  /** Whether `path` is the page on screen. Before any page has been shown, every path counts. */
  const isDisplayed = (path = currentPath()): boolean => (displayedPath ?? path) === path;

  /** Makes `state` the current entry's state, and gives it an ID if it has none. */
  const enterEntry = (state: EntryState): void => {
    currentEntry = {
      path: currentPath(),
      query: location.search,
      state: state.id ? state : { ...state, id: Math.random() },
    };
    if (currentEntry.state !== history.state) history.replaceState(currentEntry.state, '');
  };

  /**
   * Remembers the current entry and its page position, unless its page never appeared. `control` is the link or button
   * that the learner is leaving from.
   */
  const leaveEntry = (control: Element | null): void => {
    if (!isDisplayed(currentEntry.path)) return;
    // Delete first, so that the entry moves to the end of the map.
    visitedEntries.delete(currentEntry.state.id);
    visitedEntries.set(currentEntry.state.id, { ...currentEntry, pagePosition: capturePagePosition(control) });
  };

  /**
   * Finds the last visit to the current URL. If the link led to another screen and has no query or fragment, a visit
   * with any query matches, so that the learner gets back the query that they last used there.
   */
  const findLastVisit = (): VisitedEntry | undefined => {
    const path = currentPath();
    const matchesAnyQuery = path !== currentEntry.path && location.search + location.hash === '';
    return [...visitedEntries.values()].findLast(
      (visited) => visited.path === path && (matchesAnyQuery || visited.query === location.search),
    );
  };

  const navigate = (url: string, method: 'pushState' | 'replaceState', link?: Element): void => {
    leaveEntry(link ?? document.activeElement);
    const previousPath = method === 'pushState' ? currentEntry.path : currentEntry.state[PREVIOUS_PATH.name];
    history[method](null, '', url);
    const path = currentPath();
    // A link with `data-returns` reopens its target as the learner left it, like the Back button.
    const lastVisit = link?.closest('[data-returns]') ? findLastVisit() : undefined;
    if (lastVisit && lastVisit.query !== location.search) history.replaceState(null, '', url + lastVisit.query);
    // Later keys win: the last visit's state, then the queued state, and `id` is cleared so that the entry gets a new
    // one. The last visit's `CAME_FROM` is dropped, because its button goes one step back in the history, which would
    // be wrong from this new entry.
    enterEntry({
      ...lastVisit?.state,
      [CAME_FROM.name]: undefined,
      ...nextEntryState,
      [PREVIOUS_PATH.name]: previousPath,
      id: undefined,
    });
    nextEntryState = {};
    lastNavigation.value = { path, isNewEntry: true, pagePosition: lastVisit?.pagePosition };
    for (const listener of urlListeners) listener();
  };

  const handleClick = (event: MouseEvent): void => {
    const link = findInternalLink(event);
    if (link) event.preventDefault();
    if (link && link.href !== location.href) navigate(link.href, 'pushState', link);
    // Queued state only applies to this click, even if it didn't navigate.
    nextEntryState = {};
  };

  const handlePopState = (): void => {
    leaveEntry(document.activeElement);
    const hasQueryChanged = currentEntry.path === currentPath() && currentEntry.query !== location.search;
    // A footnote's entry is part of the same visit, so it starts with the same state.
    enterEntry(history.state ?? (currentEntry.path === currentPath() ? { ...currentEntry.state, id: undefined } : {}));
    lastNavigation.value = {
      path: currentEntry.path,
      isNewEntry: false,
      hasQueryChanged,
      pagePosition: visitedEntries.get(currentEntry.state.id)?.pagePosition,
    };
    if (hasQueryChanged) for (const listener of urlListeners) listener();
  };

  const go = (path: string): void => navigate(href(path), 'pushState');

  const back = (): void => {
    if (history.length === 1) return go('/');
    const path = currentPath();
    // Keep going back past other entries for the same page, such as footnotes.
    addEventListener('popstate', () => currentPath() === path && back(), { once: true });
    history.back();
  };

  /** Creates entry writers that do nothing while `canWrite` returns false. */
  const createGuardedWriters = (canWrite: () => boolean): EntryWriters => ({
    replace: (path) => {
      if (canWrite()) navigate(href(path), 'replaceState');
      else nextEntryState = {};
    },
    rewriteUrl: ({ query = getCurrentUrl().query, fragment = getCurrentUrl().fragment }) => {
      const suffix = query + (fragment && `#${fragment}`);
      if (!canWrite() || suffix === location.search + location.hash) return;
      history.replaceState(history.state, '', location.pathname + suffix);
      currentEntry = { ...currentEntry, query: location.search };
    },
    setEntryState: ({ name, isInMemory }, value) => {
      if (!canWrite()) return;
      if (isInMemory) inMemoryValues.set(name, { id: currentEntry.state.id, value });
      else enterEntry({ ...history.state, [name]: value });
    },
  });

  return {
    lastNavigation,
    listen: () => {
      enterEntry(history.state ?? {});
      // The learner may have gone back while the app was starting.
      if (!isDisplayed()) handlePopState();
      addEventListener('click', handleClick);
      addEventListener('popstate', handlePopState);
      return () => {
        removeEventListener('click', handleClick);
        removeEventListener('popstate', handlePopState);
      };
    },
    setShownPath: (path) => {
      displayedPath = path;
    },
    go,
    ...createGuardedWriters(isDisplayed),
    createEntryWriters: (path) => createGuardedWriters(() => isDisplayed() && path === displayedPath),
    back,
    reload: () => location.reload(),
    currentUrl: getCurrentUrl,
    onUrlChange: (listener) => {
      const notify = (): void => {
        if (isDisplayed()) listener(getCurrentUrl());
      };
      urlListeners.add(notify);
      addEventListener('hashchange', notify);
      return () => {
        urlListeners.delete(notify);
        removeEventListener('hashchange', notify);
      };
    },
    entryState: ({ name, isInMemory }) => {
      if (!isInMemory) return history.state?.[name];
      const stored = inMemoryValues.get(name);
      return stored?.id === currentEntry.state.id ? stored?.value : undefined;
    },
    setNextEntryState: ({ name }, value) => {
      nextEntryState = { ...nextEntryState, [name]: value };
    },
  };
}

const getCurrentUrl = (): UrlParts => ({ query: location.search, fragment: location.hash.slice(1) });

/**
 * Returns the clicked link if the router should handle it. The browser handles fragment links, downloads, external
 * links and links that open in another tab.
 */
function findInternalLink(event: MouseEvent): HTMLAnchorElement | undefined {
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || event.button !== 0) return undefined;
  const link = event.composedPath().find((target) => target instanceof HTMLAnchorElement);
  const isInternal = link?.origin === location.origin && link.getAttribute('href')?.startsWith(href('/'));
  return isInternal && !link.target && !link.download ? link : undefined;
}
