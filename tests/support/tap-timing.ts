/**
 * A script taps faster than a person can read, so the app would mistake many of its taps for the second half of a
 * double tap. Rather than make the tests wait, we shift each touch's timestamp by one second more than the previous
 * touch's.
 */
import type { Page } from '@playwright/test';

const preparedPages = new WeakSet<Page>();

export async function spaceOutTaps(page: Page): Promise<void> {
  if (preparedPages.has(page)) return;
  preparedPages.add(page);
  await page.addInitScript(shiftTouchTimestamps);
  await page.evaluate(shiftTouchTimestamps);
}

/** Stops `spaceOutTaps` from affecting this page, for tests of double taps. Call it before opening the page. */
export function keepRealTapTimes(page: Page): void {
  preparedPages.add(page);
}

function shiftTouchTimestamps(): void {
  let touchCount = 0;
  const shiftTimestamp = (event: PointerEvent): void => {
    if (event.pointerType !== 'touch') return;
    Object.defineProperty(event, 'timeStamp', { value: event.timeStamp + 1000 * ++touchCount, configurable: true });
  };
  addEventListener('pointerdown', shiftTimestamp, true);
}
