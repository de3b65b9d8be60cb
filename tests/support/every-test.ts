/**
 * Setup for every test file. Property tests use the same cases on each run, and UI tests get a longer timeout in case
 * the machine is busy.
 */
import * as fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { withCachedDisplay } from './cached-display.ts';

// If a different seed finds a failure, add that case as a separate test.
fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 20_261_122 });

// Screens prefetch code. Vitest rejects any import that outlives its test file, and in a shared process the next file
// would get the same rejected modules.
afterAll(() => vi.dynamicImportSettled());

if (typeof document !== 'undefined') {
  const { configure } = await import('@testing-library/preact');
  configure({ asyncUtilTimeout: 20_000 });
  globalThis.getComputedStyle = withCachedDisplay(getComputedStyle);
  // happy-dom's `ResizeObserver` never fires. A browser's fires once per element, as soon as the page is laid out.
  globalThis.ResizeObserver = class {
    private isConnected = false;
    private readonly report: ResizeObserverCallback;
    constructor(callback: ResizeObserverCallback) {
      this.report = callback;
    }
    observe(target: Element) {
      this.isConnected = true;
      queueMicrotask(() => this.isConnected && this.report([{ target } as ResizeObserverEntry], this));
    }
    unobserve() {}
    disconnect() {
      this.isConnected = false;
    }
  };
}
