/** Takes timings from inside the page, so that they don't include the latency of the connection to the browser. */
import type { Page } from '@playwright/test';

export interface Stopwatch {
  /** Finds an enabled button whose text starts with `name`. */
  readonly findEnabledButton: (name: string) => HTMLElement | undefined;
  /** Resolves with the first truthy result of `read`, which is called immediately and after every DOM change. */
  readonly until: <Value>(read: () => Value | undefined | null | false) => Promise<Value>;
  /** Waits until the next frame is painted, and resolves with the time in ms since the navigation started. */
  readonly painted: () => Promise<number>;
}

declare global {
  /** Only exists in pages that were opened after `addStopwatch` was called. */
  const stopwatch: Stopwatch;
}

export async function addStopwatch(page: Page): Promise<void> {
  await page.addInitScript(installStopwatch);
}

/** Runs in the page, so it can't refer to anything outside itself. */
function installStopwatch(): void {
  const findEnabledButton: Stopwatch['findEnabledButton'] = (name) =>
    [...document.querySelectorAll('button')].find(
      (button) => button.textContent?.trim().startsWith(name) && button.getAttribute('aria-disabled') !== 'true',
    );
  const until: Stopwatch['until'] = (read) =>
    new Promise((resolve) => {
      const check = () => {
        const value = read();
        if (!value) return;
        observer.disconnect();
        resolve(value);
      };
      const observer = new MutationObserver(check);
      observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
      check();
    });
  const painted: Stopwatch['painted'] = () =>
    new Promise((resolve) => {
      requestAnimationFrame(() => {
        // A message posted from an animation frame callback is delivered just after that frame is painted.
        const { port1, port2 } = new MessageChannel();
        port1.addEventListener('message', () => resolve(performance.now()));
        port1.start();
        port2.postMessage(null);
      });
    });
  Object.assign(globalThis, { stopwatch: { findEnabledButton, until, painted } satisfies Stopwatch });
}
