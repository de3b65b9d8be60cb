/**
 * Follows links without loading a new document, and remembers for each entry of the browser's history what its screen
 * has put there and where the learner was on the page. It does not know which pages exist.
 */
import { signal, type ReadonlySignal } from '@preact/signals';
import { CAME_FROM, href, type UrlParts, type NavigationService } from '#device/services/device/navigation-service.ts';
import { toCanonicalPath } from './canonical-path.ts';
import { capturePagePosition, type PagePosition } from './scroll-and-focus.ts';

/** A step from one history entry to another. */
export interface HistoryMove {
  readonly path: string;
  /** False if the learner has gone back or forward to an entry that existed. */
  readonly isNewEntry: boolean;
  /** Whether Back or Forward has led to another query of the same screen, which then shows something else. */
  readonly isOtherQuery?: boolean;
  /** Where the learner was when they left the entry that they now return to. */
  readonly pagePosition: PagePosition | undefined;
}

export interface Router extends Omit<NavigationService, 'holdUpdates'> {
  /** `null` until the learner leaves the entry that the app was opened at. */
  readonly lastMove: ReadonlySignal<HistoryMove | null>;
  /** Begins to follow links and the browser's buttons. Returns a function that stops this. */
  readonly listen: () => () => void;
  readonly setShownPath: (path: string) => void;
  /** The writers for the screen at `path`. They do nothing once it has been left, because its data may arrive after that. */
  readonly createEntryWriters: (path: string) => EntryWriters;
}

/** The functions that change the current entry. */
type EntryWriters = Pick<NavigationService, 'replace' | 'rewriteUrl' | 'setEntryState'>;

/** What `history.state` holds. An entry that the browser has made, for example for a footnote, has no id at first. */
type EntryState = Readonly<Record<string, unknown>> & { readonly id?: number | undefined };

interface Entry {
  readonly path: string;
  readonly query: string;
  readonly state: EntryState;
}

interface LeftEntry extends Entry {
  readonly pagePosition: PagePosition;
}

/** The minifier would turn the length of a constant into a number, which is wrong once an export has replaced the base path. */
export const currentPath = (): string => toCanonicalPath('/' + location.pathname.slice(href('/').length));

export function createRouter(): Router {
  const lastMove = signal<HistoryMove | null>(null);
  const leftEntries = new Map<unknown, LeftEntry>();
  const inMemory = new Map<string, { readonly id: unknown; readonly value: unknown }>();
  const listeners = new Set<() => void>();
  /** When the browser tells us about Back or Forward, it has already forgotten the entry that was left. */
  let entry: Entry = { path: '', query: '', state: {} };
  let handedOver: EntryState = {};
  let shownPath: string | undefined;

  const isShown = (path = currentPath()): boolean => (shownPath ?? path) === path;

  const enter = (state: EntryState): void => {
    entry = { path: currentPath(), query: location.search, state: state.id ? state : { ...state, id: Math.random() } };
    if (entry.state !== history.state) history.replaceState(entry.state, '');
  };

  const leave = (control: Element | null): void => {
    if (!isShown(entry.path)) return;
    // Deleting first keeps the map in the order of leaving.
    leftEntries.delete(entry.state.id);
    leftEntries.set(entry.state.id, { ...entry, pagePosition: capturePagePosition(control) });
  };

  /** A link that names only the path of another screen leads back to whichever query that screen was left with. */
  const lastVisitHere = (): LeftEntry | undefined => {
    const path = currentPath();
    const takesAnyQuery = path !== entry.path && location.search + location.hash === '';
    return [...leftEntries.values()].findLast(
      (left) => left.path === path && (takesAnyQuery || left.query === location.search),
    );
  };

  const open = (url: string, method: 'pushState' | 'replaceState', link?: Element): void => {
    leave(link ?? document.activeElement);
    history[method](null, '', url);
    const path = currentPath();
    const earlier = link?.closest('[data-returns]') ? lastVisitHere() : undefined;
    if (earlier && earlier.query !== location.search) history.replaceState(null, '', url + earlier.query);
    // The way back to a search or a review is one step in the history, so it does not hold for this new entry.
    enter({ ...earlier?.state, [CAME_FROM.name]: undefined, ...handedOver, id: undefined });
    handedOver = {};
    lastMove.value = { path, isNewEntry: true, pagePosition: earlier?.pagePosition };
    for (const listener of listeners) listener();
  };

  const followLink = (click: MouseEvent): void => {
    const link = linkWithinApp(click);
    if (link) click.preventDefault();
    if (link && link.href !== location.href) open(link.href, 'pushState', link);
    handedOver = {};
  };

  const followButtons = (): void => {
    leave(document.activeElement);
    const isOtherQuery = entry.path === currentPath() && entry.query !== location.search;
    // The entry of a footnote belongs to the same visit, so it begins with the same values.
    enter(history.state ?? (entry.path === currentPath() ? { ...entry.state, id: undefined } : {}));
    lastMove.value = {
      path: entry.path,
      isNewEntry: false,
      isOtherQuery,
      pagePosition: leftEntries.get(entry.state.id)?.pagePosition,
    };
    if (isOtherQuery) for (const listener of listeners) listener();
  };

  const go = (path: string): void => open(href(path), 'pushState');

  const back = (): void => {
    if (history.length === 1) return go('/');
    const path = currentPath();
    addEventListener('popstate', () => currentPath() === path && back(), { once: true });
    history.back();
  };

  const entryWriters = (mayWrite: () => boolean): EntryWriters => ({
    replace: (path) => {
      if (mayWrite()) open(href(path), 'replaceState');
      else handedOver = {};
    },
    rewriteUrl: ({ query = address().query, fragment = address().fragment }) => {
      const ending = query + (fragment && `#${fragment}`);
      if (!mayWrite() || ending === location.search + location.hash) return;
      history.replaceState(history.state, '', location.pathname + ending);
      entry = { ...entry, query: location.search };
    },
    setEntryState: ({ name, isInMemory }, value) => {
      if (!mayWrite()) return;
      if (isInMemory) inMemory.set(name, { id: entry.state.id, value });
      else enter({ ...history.state, [name]: value });
    },
  });

  return {
    lastMove,
    listen: () => {
      enter(history.state ?? {});
      // The learner may have gone back while the app was starting.
      if (!isShown()) followButtons();
      addEventListener('click', followLink);
      addEventListener('popstate', followButtons);
      return () => {
        removeEventListener('click', followLink);
        removeEventListener('popstate', followButtons);
      };
    },
    setShownPath: (path) => {
      shownPath = path;
    },
    go,
    ...entryWriters(isShown),
    createEntryWriters: (path) => entryWriters(() => isShown() && path === shownPath),
    back,
    reload: () => location.reload(),
    currentUrl: address,
    onUrlChange: (listener) => {
      const tell = (): void => {
        if (isShown()) listener(address());
      };
      listeners.add(tell);
      addEventListener('hashchange', tell);
      return () => {
        listeners.delete(tell);
        removeEventListener('hashchange', tell);
      };
    },
    entryState: ({ name, isInMemory }) => {
      if (!isInMemory) return history.state?.[name];
      const held = inMemory.get(name);
      return held?.id === entry.state.id ? held?.value : undefined;
    },
    setNextEntryState: ({ name }, value) => {
      handedOver = { ...handedOver, [name]: value };
    },
  };
}

const address = (): UrlParts => ({ query: location.search, fragment: location.hash.slice(1) });

/** The browser itself follows links to a fragment, to a download, out of the app or into another tab. */
function linkWithinApp(click: MouseEvent): HTMLAnchorElement | undefined {
  if (click.ctrlKey || click.metaKey || click.altKey || click.shiftKey || click.button !== 0) return undefined;
  const link = click.composedPath().find((target) => target instanceof HTMLAnchorElement);
  const isOwn = link?.origin === location.origin && link.getAttribute('href')?.startsWith(href('/'));
  return isOwn && !link.target && !link.download ? link : undefined;
}
