/**
 * Gives screens access to the URL and the browser's history. Paths here never include the base path. Once the learner
 * has left a screen, that screen can't change or replace the current history entry, even though it stays visible until
 * the next one is ready.
 */
export interface NavigationService {
  /** Goes to `/path/`, as if a link had been followed. */
  readonly go: (path: string) => void;
  /** Goes to a path and replaces the current entry in the browser's history. */
  readonly replace: (path: string) => void;
  /** Goes back to the previous page, skipping history entries for footnotes. In a new tab, it goes to Today. */
  readonly back: () => void;
  readonly reload: () => void;
  /**
   * Prerendered HTML doesn't depend on the query or fragment, so call this in an effect rather than in the first
   * render.
   */
  readonly currentUrl: () => UrlParts;
  /** Changes parts of the URL without adding a history entry or notifying listeners. */
  readonly rewriteUrl: (change: UrlChange) => void;
  /**
   * Listens for changes to the current page's query or fragment, and for links to the same page. Returns an unsubscribe
   * function.
   */
  readonly onUrlChange: (listener: (url: UrlParts) => void) => () => void;
  /** Returns the value stored under this key in the current history entry. */
  readonly entryState: <Value>(key: HistoryStateKey<Value>) => Value | undefined;
  /** Stores a value in the current history entry, so that the screen can read it when the learner comes back. */
  readonly setEntryState: <Value>(key: HistoryStateKey<Value>, value: Value | undefined) => void;
  /** Stores a value in the history entry that's about to be opened. Call it before `go`, or in a link's `onClick`. */
  readonly setNextEntryState: <Value>(key: HistoryStateKey<Value>, value: Value) => void;
  /**
   * Hides the update prompt while the learner is in the middle of a card, a check or a puzzle. Returns a function that
   * allows the prompt again.
   */
  readonly suppressUpdatePrompt: () => () => void;
}

export interface UrlParts {
  /** Includes the leading `?`, unless it's empty. */
  readonly query: string;
  /** Excludes the leading `#`. */
  readonly fragment: string;
}

/** Parts that are `undefined` are left unchanged. */
export type UrlChange = { readonly [Part in keyof UrlParts]?: string | undefined };

/** A typed key for a value in a history entry. Values survive a reload, so they must be plain data. */
export interface HistoryStateKey<Value> {
  readonly name: string;
  /**
   * Set this if the value isn't plain data. It's then lost on reload, and only the entry that last set it can read it.
   */
  readonly isInMemory?: boolean;
  /** Never set, because it only carries the type. */
  readonly type?: Value;
}

/** The screen that the learner left to look something up, so that the current page can offer a link back to it. */
export const CAME_FROM: HistoryStateKey<string> = { name: 'left' };

/** The path of the page that's one step back in the history. The router sets it. */
export const PREVIOUS_PATH: HistoryStateKey<string> = { name: 'previousPath' };

/** Prefixes an app path with the base path that the app is served from. Every link uses this. */
export function href(path: string): string {
  return import.meta.env.BASE_URL.replace(/\/$/, '') + path;
}

export const siteOrigin = (): string => location.origin;

/** Like `href`, but with the origin, for a link that is shared or exported. */
export const fullHref = (path: string): string => siteOrigin() + href(path);
