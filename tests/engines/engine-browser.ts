/**
 * The browser operations that the tests need. Each engine provides an implementation, so that they can all run the same
 * tests.
 */
export interface EngineBrowser {
  readonly open: (url: string) => Promise<void>;
  /** Goes back in the history. The previous page may not have loaded yet when this resolves. */
  readonly back: () => Promise<void>;
  /** Evaluates an expression in the page. If the result is a promise, waits for its value. */
  readonly evaluate: <Value>(expression: string) => Promise<Value>;
  /** Taps the centre of an element. `element` is a JavaScript expression that returns it. */
  readonly tap: (element: string) => Promise<void>;
  /** Chooses a file from disk. `element` is a JavaScript expression that returns the file input. */
  readonly chooseFile: (element: string, path: string) => Promise<void>;
  /** Takes a PNG screenshot. */
  readonly screenshot: () => Promise<Buffer>;
  /** Closes the browser normally, and waits until nothing is writing to its profile. */
  readonly close: () => Promise<void>;
}

/** The folders where a browser stores data that has to survive a restart. */
export interface BrowserFolders {
  readonly profile: string;
  readonly downloads: string;
}

/** The viewport of a typical phone, in CSS pixels. */
export const phoneViewport = { width: 412, height: 839 } as const;
