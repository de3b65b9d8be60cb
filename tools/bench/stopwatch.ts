/** Takes timings from inside the page, so that they don't include the latency of the connection to the browser. */
import type { BrowserContext, Page } from '@playwright/test';

export interface Stopwatch {
  /** Finds an enabled button whose text starts with `name`. */
  readonly findEnabledButton: (name: string) => HTMLElement | undefined;
  /** Resolves with the first truthy result of `read`, which is called immediately and after every DOM change. */
  readonly until: <Value>(read: () => Value | undefined | null | false) => Promise<Value>;
  /** Waits until the next frame is painted, and resolves with the time in ms since the navigation started. */
  readonly painted: () => Promise<number>;
  /** Measures the time in ms from calling `act` until a frame shows its effect, which `hasWorked` detects. */
  readonly timed: (act: () => void, hasWorked: () => unknown) => Promise<number>;
  /**
   * Types the text into the search field and deletes it again. Returns the time from each keystroke to the next paint.
   */
  readonly timedKeys: (text: string) => Promise<readonly number[]>;
}

declare global {
  /** Only exists in pages that were opened after `addStopwatch` was called. */
  const stopwatch: Stopwatch;
}

export async function addStopwatch(target: Page | BrowserContext): Promise<void> {
  await target.addInitScript(installStopwatch);
}

/** Opens a URL, and returns the time in ms until an element that matches `selector` is painted. */
export async function timePageLoad(page: Page, url: string, selector: string): Promise<number> {
  await page.goto(url, { waitUntil: 'commit' });
  return page.evaluate(
    (target) => stopwatch.until(() => document.querySelector(target)).then(stopwatch.painted),
    selector,
  );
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
  const timed: Stopwatch['timed'] = async (act, hasWorked) => {
    // Let any work left over from the previous tap finish, so that it isn't counted here.
    await new Promise((resolve) => setTimeout(resolve, 150));
    const start = performance.now();
    act();
    await until(hasWorked);
    return (await painted()) - start;
  };
  const timedKeys: Stopwatch['timedKeys'] = async (text) => {
    const field = await until(() => document.querySelector<HTMLInputElement>('input[type=search]'));
    const prefixes = Array.from(text, (_, index) => text.slice(0, index + 1));
    const times: number[] = [];
    for (const value of [...prefixes, ...prefixes.toReversed().slice(1), '']) {
      const press = () => Object.assign(field, { value }).dispatchEvent(new Event('input', { bubbles: true }));
      times.push(await timed(press, () => true));
    }
    return times;
  };
  Object.assign(globalThis, { stopwatch: { findEnabledButton, until, painted, timed, timedKeys } satisfies Stopwatch });
}
