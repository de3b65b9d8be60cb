/**
 * What the tests need from a browser. Every engine has its own implementation, so that all of them run the same tests.
 */
export interface EngineBrowser {
  readonly open: (url: string) => Promise<void>;
  /** Goes back in the history. The earlier page may not be there yet when this resolves. */
  readonly back: () => Promise<void>;
  /** Evaluates an expression in the page. If the result is a promise, it waits for the value. */
  readonly evaluate: <Value>(expression: string) => Promise<Value>;
  /** Taps the middle of an element. `element` is an expression that returns it. */
  readonly tap: (element: string) => Promise<void>;
  /** Chooses a file from the disk. `element` is an expression that returns the file input. */
  readonly chooseFile: (element: string, path: string) => Promise<void>;
  /** A screenshot as PNG. */
  readonly screenshot: () => Promise<Buffer>;
  /** Closes the browser normally, and waits until nothing writes to its profile any more. */
  readonly close: () => Promise<void>;
}

/** Where a browser stores what has to survive a restart. */
export interface BrowserFolders {
  readonly profile: string;
  readonly downloads: string;
}

/** The size of a common phone. */
export const phoneViewport = { width: 412, height: 839 } as const;
