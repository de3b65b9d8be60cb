/** An article (a prose section) is a single page, which keeps the reader's position and never shifts as they read. */
import type { Locator, Page } from '@playwright/test';
import { expect, open, waitForAppStart, test } from '../support/app-test.ts';
import { openArticle, articleOptionButtons, scrollToId } from '../support/article.ts';
import { waitForNextFrame } from '../support/frames.ts';
import { dumpDatabase, readStoredRow, readStoredRows } from '#tests/e2e/support/database.ts';

const SECTION_ID = 'kafka-acknowledgements';
const ARTICLE_PATH = `learn/5.3/${SECTION_ID}/`;
const FIGURE_ID = 'all-means-one';

const getTop = async (locator: Locator) => (await locator.boundingBox())!.y;
const expectTop = (locator: Locator, top: number) =>
  expect.poll(async () => Math.abs((await getTop(locator)) - top)).toBeLessThan(2);
const pollSavedHeading = (page: Page) =>
  expect.poll(async () => (await readStoredRow(page, 'section', SECTION_ID))?.step);

const contentsLinks = (page: Page) => page.getByRole('navigation', { name: 'Contents' }).getByRole('link');

async function reopenArticle(page: Page): Promise<void> {
  await page.goto('about:blank');
  await openArticle(page, ARTICLE_PATH);
}

async function scrollDown(page: Page, px: number): Promise<void> {
  await page.evaluate((distance) => scrollBy(0, distance), px);
  await waitForNextFrame(page);
}

test('an article reopens where the reader scrolled back to, and doesn’t log headings that they only scrolled past', async ({
  page,
}) => {
  await openArticle(page, ARTICLE_PATH);
  for (const id of ['who-is-all', 'check-your-cluster', 'who-is-all', 'demand-two']) await scrollToId(page, id);
  await reopenArticle(page);
  await expect(page.locator('#demand-two')).toBeFocused();
  expect((await dumpDatabase(page)).events).toMatchObject([{ kind: 'sectionReached', step: 'demand-two' }]);
});

test('an article reopens at the heading that was chosen in Contents', async ({ page }) => {
  await openArticle(page, ARTICLE_PATH);
  await contentsLinks(page).last().tap();
  await expect(page.locator('#check-your-cluster')).toBeFocused();
  await reopenArticle(page);
  await expect(page.locator('#check-your-cluster')).toBeFocused();
});

test('following a link saves no position until the reader scrolls further, even under the same heading', async ({
  page,
}) => {
  await openArticle(page, `${ARTICLE_PATH}#demand-two`);
  await scrollDown(page, 20);
  await reopenArticle(page);
  expect((await dumpDatabase(page)).events).toEqual([]);
  await page.goto('about:blank');
  await openArticle(page, `${ARTICLE_PATH}#demand-two`);
  await scrollDown(page, 150);
  await reopenArticle(page);
  await expect(page.locator('#demand-two')).toBeFocused();
});

test('leaving with Back saves the heading, whatever the previous page’s scroll position', async ({ page }) => {
  await open(page, 'learn/5.3/');
  await page.locator(`a[href$="${ARTICLE_PATH}"]`).first().dispatchEvent('click');
  await expect(page.locator('[data-article=loaded]:focus-within')).toBeAttached();
  await waitForNextFrame(page);
  await scrollToId(page, 'check-your-cluster');
  await page.goBack();
  await expect(page.locator('[data-article]')).toHaveCount(0);
  await pollSavedHeading(page).toBe('check-your-cluster');
});

test('a pause in scrolling saves the heading, and Back returns to the same line', async ({ page }) => {
  await openArticle(page, `${ARTICLE_PATH}#unclean-election`);
  for (const id of ['who-is-all', 'demand-two']) await scrollToId(page, id);
  await pollSavedHeading(page).toBe('demand-two');
  expect((await dumpDatabase(page)).events).toHaveLength(1);
  await page.reload();
  await expect(page.locator('[data-article=loaded] #demand-two')).toBeInViewport();

  await open(page, 'learn/');
  await openArticle(page, ARTICLE_PATH);
  const heading = page.locator('#demand-two');
  await expect(heading).toBeFocused();
  await expect(heading).toBeInViewport();
  await scrollToId(page, 'create-the-topic');
  const top = await getTop(heading);
  await page.getByRole('link', { name: 'Search' }).tap();
  await expect(page.getByRole('searchbox')).toBeVisible();
  await page.goBack();
  await expect(page.locator('[data-article=loaded]')).toBeAttached();
  await waitForNextFrame(page);
  await expectTop(heading, top);
});

test('completing a figure, opening a source and adding a bookmark all keep the scroll position', async ({ page }) => {
  await openArticle(page, `${ARTICLE_PATH}#${FIGURE_ID}`);
  const figure = page.locator(`#${FIGURE_ID}`);
  const questionTop = await getTop(figure.locator('.ask'));
  await figure.getByRole('button', { name: 'Show answer' }).tap();
  await expect(figure.getByRole('img')).toHaveAccessibleName(/all \d+ steps/);
  await expectTop(figure.locator('.ask'), questionTop);

  await scrollToId(page, 'minimum-is-no-quorum');
  const paragraph = page.locator('#minimum-is-no-quorum');
  const top = await getTop(paragraph);
  await paragraph
    .getByRole('link', { name: /^Source/ })
    .first()
    .tap();
  await expect(page.getByRole('dialog').getByRole('link')).toHaveAttribute('href', /^https:.*kafka/);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Bookmark a paragraph' }).press('Enter');
  await expect(page.locator('button:focus')).toHaveAttribute('aria-describedby', 'minimum-is-no-quorum');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Your note')).toBeFocused();
  await expectTop(paragraph, top);
});

test('digits answer only the focused question, Space scrolls, and Enter skips nothing', async ({ page }) => {
  await openArticle(page, ARTICLE_PATH);
  for (const key of ['1', 'Enter', 'ArrowRight', ' ']) await page.keyboard.press(key);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  await articleOptionButtons(page, FIGURE_ID).first().focus();
  await page.keyboard.press('2');
  await expect(page.locator('[data-verdict]')).toBeFocused();
  await expect.poll(() => readStoredRows(page, 'prompt')).toMatchObject([{ prompt: `${SECTION_ID}#${FIGURE_ID}` }]);
});

for (const [kind, path] of Object.entries({
  'recorded run': '5.2/changing-the-members',
  'hash ring': '5.3/splitting-the-data',
  'map of models': '5.3/orders-a-reader-may-see',
})) {
  test(`an article with a ${kind} is prerendered at its final height`, async ({ page }) => {
    const getHeight = () => page.locator('[data-article]').evaluate(({ clientHeight }) => clientHeight);
    let isAppBlocked = true;
    await page.route('**/boot.js', (route) => (isAppBlocked ? route.abort() : route.continue()));
    await page.goto(`learn/${path}/`);
    const prerenderedHeight = await getHeight();
    isAppBlocked = false;
    await page.reload();
    await waitForAppStart(page);
    await expect(page.locator('[data-article=loaded]')).toBeAttached();
    await waitForNextFrame(page);
    expect(await getHeight()).toBe(prerenderedHeight);
  });
}
