import type { Locator, Page } from '@playwright/test';
import { expectFocusOn } from '../support/announcements.ts';
import { expect, test } from '../support/app-test.ts';
import { waitForNextFrame } from '../support/frames.ts';
import { currentDialog, labNode, messagesButton, openCrowdedLab } from '../support/lab.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 } });

test('in a short window, the dialog scrolls by itself and the page stays still', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 280 });
  await openCrowdedLab(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  const getScrollY = () => page.evaluate(() => scrollY);
  const dialogBox = await currentDialog(page).boundingBox();
  const initialScrollY = await getScrollY();
  expect(dialogBox).toEqual({ x: 19, y: 12, width: 322, height: 256 });
  await page.mouse.move(4, 140);
  await page.mouse.wheel(0, 60);
  await page.mouse.move(180, 140);
  await page.mouse.wheel(0, 10);
  await expect.poll(() => currentDialog(page).evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  expect(await getScrollY()).toBe(initialScrollY);
  expect(await currentDialog(page).boundingBox()).toEqual(dialogBox);
  await buttonNamed(page, 'Split the network').focus();
  await expect(buttonNamed(page, 'Split the network')).toBeInViewport();
  expect(await currentDialog(page).evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  const scrollYBeforeClosing = await getScrollY();
  await page.keyboard.press('Escape');
  await expect(labNode(page, 'A')).toBeFocused();
  expect(await getScrollY()).toBe(scrollYBeforeClosing);
});

interface TraceEvent {
  name: string;
  args?: { elementCount?: number };
}

/** Counts the elements that the browser restyles between a click on the control and the frame that shows its effect. */
async function countRestyledElements(page: Page, control: Locator): Promise<number> {
  const browser = page.context().browser()!;
  await control.focus();
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await control.evaluate((element: HTMLElement) => element.click());
  await waitForNextFrame(page);
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] };
  return traceEvents.reduce(
    (sum, { name, args }) => sum + ((name === 'UpdateLayoutTree' && args?.elementCount) || 0),
    0,
  );
}

test('opening and closing a dialog does not restyle the page behind it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openCrowdedLab(page);
  const pageElementCount = await page.locator('main *').count();
  for (const opener of [labNode(page, 'A'), messagesButton(page)]) {
    const openingRestyleCount = await countRestyledElements(page, opener);
    const dialogElementCount = await currentDialog(page).locator('*').count();
    const closingRestyleCount = await countRestyledElements(page, buttonNamed(page, 'Close'));
    expect.soft(openingRestyleCount).toBeGreaterThanOrEqual(dialogElementCount);
    expect.soft(openingRestyleCount - dialogElementCount).toBeLessThan(pageElementCount / 4);
    expect.soft(closingRestyleCount).toBeLessThan(pageElementCount / 4);
  }
});
