/**
 * The address, and the entries of the browser's history. Paths here never include the base path. Once the learner has
 * left a screen, it can no longer change or replace the current entry, even while it stays in view until the next is ready.
 */
export interface NavigationService {
  /** Goes to `/path/`, as if a link had been followed. */
  readonly go: (path: string) => void;
  /** Goes to a path and replaces the current entry in the browser's history. */
  readonly replace: (path: string) => void;
  /** Goes back to the page before this one, past any footnotes that were visited, or to Today in a new tab. */
  readonly back: () => void;
  readonly reload: () => void;
  /** A prerendered page is the same for every address, so read this in an effect and not in the first render. */
  readonly currentUrl: () => UrlParts;
  /** Changes parts of the address, without a new entry and without telling any listener. */
  readonly rewriteUrl: (change: UrlChange) => void;
  /** Listens for another fragment or query of the open page, and for links to it. Returns a function that stops this. */
  readonly onUrlChange: (listener: (address: UrlParts) => void) => () => void;
  /** What the current entry holds under this key. */
  readonly entryState: <Value>(key: HistoryStateKey<Value>) => Value | undefined;
  /** Puts a value into the current entry, where the screen finds it again when the learner comes back. */
  readonly setEntryState: <Value>(key: HistoryStateKey<Value>, value: Value | undefined) => void;
  /** Puts a value into the entry that is about to be opened. Call it before `go`, or in the `onClick` of a link. */
  readonly setNextEntryState: <Value>(key: HistoryStateKey<Value>, value: Value) => void;
  /**
   * Hides the update prompt while the learner is in the middle of a card, a check or a puzzle. Returns a function that
   * allows the prompt again.
   */
  readonly holdUpdates: () => () => void;
}

export interface UrlParts {
  /** Empty, or with its `?`. */
  readonly query: string;
  /** Without its `#`. */
  readonly fragment: string;
}

/** A part that is `undefined` stays as it is. */
export type UrlChange = { readonly [Part in keyof UrlParts]?: string | undefined };

/** Names a value in a history entry and gives it a type. Values outlast a reload, so they must be plain data. */
export interface HistoryStateKey<Value> {
  readonly name: string;
  /** For a value that is not plain data. It ends with the page, and only the entry that set it last has it. */
  readonly isInMemory?: boolean;
  /** Never set, because it only carries the type. */
  readonly type?: Value;
}

/** The screen that the learner has left to look something up, and that the page offers a way back to. */
export const CAME_FROM: HistoryStateKey<string> = { name: 'left' };

/** The address of one of the app's paths, including the base path that the app is served from. Every link uses this. */
export function href(path: string): string {
  return import.meta.env.BASE_URL.replace(/\/$/, '') + path;
}

export const siteOrigin = (): string => location.origin;

/** Like `href`, but with the origin, for a link that is shared or exported. */
export const fullHref = (path: string): string => siteOrigin() + href(path);
