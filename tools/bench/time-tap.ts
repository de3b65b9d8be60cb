/** Times one tap in ms, until an element that matches `selector` is painted. The CPU is only throttled for that tap. */
import type { JSHandle, Locator, Page } from '@playwright/test';
import { throttleCpu } from './throttle.ts';

/** Taps the button whose text starts with one of `labels`, once it's enabled. */
export async function timeButtonTap(page: Page, labels: readonly string[], selector: string): Promise<number> {
  const button = await page.evaluateHandle(
    (names) => stopwatch.until(() => names.map(stopwatch.findEnabledButton).find(Boolean)),
    labels,
  );
  return timeElementTap(page, button, selector);
}

export const timeTap = async (control: Locator, selector: string): Promise<number> =>
  timeElementTap(control.page(), await control.evaluateHandle((element: HTMLElement) => element), selector);

async function timeElementTap(page: Page, control: JSHandle<HTMLElement>, selector: string): Promise<number> {
  const restoreSpeed = await throttleCpu(page);
  const time = await control.evaluate(
    (element, target) =>
      stopwatch.timed(
        () => element.click(),
        () => document.querySelector(target),
      ),
    selector,
  );
  await restoreSpeed();
  return time;
}
