/**
 * Settings for every test. Random tests use the same cases in each run, and screens get more time on a busy machine.
 */
import fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { withCachedDisplay } from './cached-display.ts';

// If another seed finds a failure, we add that case as a test of its own.
fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 20_261_122 });

// Screens prefetch code. Vitest rejects any import that outlives its test file, and in a shared process the next file
// would get the same rejected modules.
afterAll(() => vi.dynamicImportSettled());

if (typeof document !== 'undefined') {
  const { configure } = await import('@testing-library/preact');
  configure({ asyncUtilTimeout: 20_000 });
  globalThis.getComputedStyle = withCachedDisplay(getComputedStyle);
  // happy-dom's observer never reports. A browser's reports once for each element, as soon as the page is laid out.
  globalThis.ResizeObserver = class {
    private isConnected = false;
    private readonly report: ResizeObserverCallback;
    constructor(report: ResizeObserverCallback) {
      this.report = report;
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
