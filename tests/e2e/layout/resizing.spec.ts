/** Resizing or rotating keeps the learner's place, and whatever is open. */
import type { Locator, Page, ViewportSize } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { LAPTOP_VIEWPORT, TABLET_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { openStep } from '../support/open-step.ts';
import { stepVerdict } from '../support/steps.ts';

const UPRIGHT = { width: 360, height: 740 };
const SIDEWAYS = { width: 740, height: 360 };

test.use({ viewport: UPRIGHT, serviceWorkers: 'block', reducedMotion: 'reduce' });

/** Runs the app's pending timers, and the frames before and after them. */
async function settle(page: Page): Promise<void> {
  const frame = () =>
    page.evaluate(() => new Promise((done) => new ResizeObserver(done).observe(document.body)).then(() => {}));
  for (let count = 0; count < 4; count++) await frame();
  await page.clock.runFor(1000);
  await frame();
}

/** Waits until the app watches scrolling, and switches off scroll anchoring, which Safari lacks. */
async function placeIsKept(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  const query = { expression: "'scroll' in getEventListeners(document)", includeCommandLineAPI: true };
  await expect.poll(async () => (await devTools.send('Runtime.evaluate', query)).result.value).toBe(true);
  await page.evaluate(() => (document.body.style.overflowAnchor = 'none'));
}

async function expectToStay(text: Locator, sizes: readonly ViewportSize[]): Promise<void> {
  await settle(text.page());
  for (const size of sizes) {
    await text.page().setViewportSize(size);
    await settle(text.page());
    await expect(text, `at ${size.width} px`).toBeInViewport({ ratio: 0.3 });
  }
}

for (const path of ['learn/5.1/slow-or-dead/#one-page', 'revise/5.1/']) {
  test(`the text being read stays on screen in ${path}`, async ({ page }) => {
    await open(page, path);
    await placeIsKept(page);
    const text = page.locator('main :is(p, li):visible').nth(20);
    await text.evaluate((element) => element.scrollIntoView());
    const scrollTop = () => page.evaluate(() => scrollY);
    const before = await scrollTop();
    await expectToStay(text, [{ ...UPRIGHT, height: 500 }]);
    expect(await scrollTop()).toBe(before);
    await expectToStay(text, [SIDEWAYS, LAPTOP_VIEWPORT, TABLET_VIEWPORT, UPRIGHT]);
    expect(await scrollTop()).toBeCloseTo(before, -1);
  });
}

test('a step’s verdict stays on screen', async ({ page }) => {
  await openStep(page, 'dial');
  await placeIsKept(page);
  await page.getByRole('button', { name: 'Show answer' }).click();
  await expectToStay(stepVerdict(page), [SIDEWAYS, LAPTOP_VIEWPORT, UPRIGHT]);
});

test('folds stay open, and the place is kept when a column stops scrolling by itself', async ({ page }) => {
  await open(page, 'design/postgresql/');
  await placeIsKept(page);
  for (const name of ['Show the answers', 'Change settings']) await page.getByRole('button', { name }).press('Enter');
  for (const title of [/^Rules and sources/, /^Faults: /]) await page.getByText(title).click();
  await page.setViewportSize({ width: 1000, height: 600 });
  const folds = page.locator('details[open] > summary');
  await expect(page.getByRole('button', { name: 'Show the answers' })).toHaveCount(0);
  await expect(folds).toHaveText([/Aimed at/, /^Faults/, /^Rules/]);
  await settle(page);
  const setting = page.getByRole('combobox').nth(2);
  await setting.evaluate((element) => {
    let column: Element = element;
    while (getComputedStyle(column).overflowY !== 'auto') column = column.parentElement!;
    column.scrollBy(0, element.getBoundingClientRect().top - 100);
  });
  await expectToStay(setting, [UPRIGHT, LAPTOP_VIEWPORT]);
  await expect(folds).toHaveCount(3);
});

test('a puzzle’s dialog stays open when the story no longer fits beside the board', async ({ page }) => {
  await page.setViewportSize(LAPTOP_VIEWPORT);
  await open(page, 'puzzles/charged-twice/');
  await page.getByRole('button', { name: 'Hint' }).click();
  await expectToStay(page.getByRole('dialog'), [UPRIGHT]);
});
