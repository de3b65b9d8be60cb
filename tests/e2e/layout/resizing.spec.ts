/** Resizing or rotating keeps the learner's reading position, and anything that's open stays open. */
import type { Locator, Page, ViewportSize } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { LAPTOP_VIEWPORT, TABLET_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { openStep } from '../support/open-step.ts';
import { stepVerdict } from '../support/steps.ts';
import { waitForNextFrame } from '../support/frames.ts';

const PORTRAIT_VIEWPORT = { width: 360, height: 740 };
const LANDSCAPE_VIEWPORT = { width: 740, height: 360 };

test.use({ viewport: PORTRAIT_VIEWPORT, serviceWorkers: 'block', reducedMotion: 'reduce' });

/** Runs the app's pending timers, and the frames before and after them. */
async function settle(page: Page): Promise<void> {
  for (let count = 0; count < 4; count++) await waitForNextFrame(page);
  await page.clock.runFor(1000);
  await waitForNextFrame(page);
}

/** Waits until the app is listening for scrolling, and turns off scroll anchoring, which Safari doesn't have. */
async function prepareForResizing(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  const query = { expression: "'scroll' in getEventListeners(document)", includeCommandLineAPI: true };
  await expect.poll(async () => (await devTools.send('Runtime.evaluate', query)).result.value).toBe(true);
  await page.evaluate(() => (document.body.style.overflowAnchor = 'none'));
}

async function expectToStayInView(locator: Locator, sizes: readonly ViewportSize[]): Promise<void> {
  await settle(locator.page());
  for (const size of sizes) {
    await locator.page().setViewportSize(size);
    await settle(locator.page());
    await expect(locator, `at ${size.width} px`).toBeInViewport({ ratio: 0.3 });
  }
}

for (const path of ['learn/5.1/slow-or-dead/#one-page', 'revise/5.1/']) {
  test(`the text being read stays on screen in ${path}`, async ({ page }) => {
    await open(page, path);
    await prepareForResizing(page);
    const text = page.locator('main :is(p, li):visible').nth(20);
    await text.evaluate((element) => element.scrollIntoView());
    const getScrollY = () => page.evaluate(() => scrollY);
    const initialScrollY = await getScrollY();
    await expectToStayInView(text, [{ ...PORTRAIT_VIEWPORT, height: 500 }]);
    expect(await getScrollY()).toBe(initialScrollY);
    await expectToStayInView(text, [LANDSCAPE_VIEWPORT, LAPTOP_VIEWPORT, TABLET_VIEWPORT, PORTRAIT_VIEWPORT]);
    expect(await getScrollY()).toBeCloseTo(initialScrollY, -1);
  });
}

test('a step’s verdict stays on screen', async ({ page }) => {
  await openStep(page, 'dial');
  await prepareForResizing(page);
  await page.getByRole('button', { name: 'Show answer' }).click();
  await expectToStayInView(stepVerdict(page), [LANDSCAPE_VIEWPORT, LAPTOP_VIEWPORT, PORTRAIT_VIEWPORT]);
});

test('disclosures stay open, and the reading position is kept when a column stops scrolling independently', async ({
  page,
}) => {
  await open(page, 'design/postgresql/');
  await prepareForResizing(page);
  for (const name of ['Show the answers', 'Change settings']) await page.getByRole('button', { name }).press('Enter');
  for (const title of [/^Rules and sources/, /^Faults: /]) await page.getByText(title).click();
  await page.setViewportSize({ width: 1000, height: 600 });
  const openDisclosures = page.locator('details[open] > summary');
  await expect(page.getByRole('button', { name: 'Show the answers' })).toHaveCount(0);
  await expect(openDisclosures).toHaveText([/Aimed at/, /^Faults/, /^Rules/]);
  await settle(page);
  const setting = page.getByRole('combobox').nth(2);
  await setting.evaluate((element) => {
    let column: Element = element;
    while (getComputedStyle(column).overflowY !== 'auto') column = column.parentElement!;
    column.scrollBy(0, element.getBoundingClientRect().top - 100);
  });
  await expectToStayInView(setting, [PORTRAIT_VIEWPORT, LAPTOP_VIEWPORT]);
  await expect(openDisclosures).toHaveCount(3);
});

test('a puzzle’s dialog stays open when the story no longer fits beside the board', async ({ page }) => {
  await page.setViewportSize(LAPTOP_VIEWPORT);
  await open(page, 'puzzles/charged-twice/');
  await page.getByRole('button', { name: 'Hint' }).click();
  await expectToStayInView(page.getByRole('dialog'), [PORTRAIT_VIEWPORT]);
});
