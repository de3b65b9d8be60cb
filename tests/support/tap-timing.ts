/**
 * A script taps faster than anybody can read, so the app would take many of its taps for the second half of a double
 * tap. Instead of making the tests wait, each touch claims to come a second later than it does.
 */
import type { Page } from '@playwright/test';

const prepared = new WeakSet<Page>();

export async function spaceOutTaps(page: Page): Promise<void> {
  if (prepared.has(page)) return;
  prepared.add(page);
  await page.addInitScript(spreadTouches);
  await page.evaluate(spreadTouches);
}

/** For tests of double taps. Call it before the page is opened. */
export function keepRealTapTimes(page: Page): void {
  prepared.add(page);
}

function spreadTouches(): void {
  let touches = 0;
  const delay = (event: PointerEvent): void => {
    if (event.pointerType !== 'touch') return;
    Object.defineProperty(event, 'timeStamp', { value: event.timeStamp + 1000 * ++touches, configurable: true });
  };
  addEventListener('pointerdown', delay, true);
}
