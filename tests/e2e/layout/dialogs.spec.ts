/** A dialog on a laptop whose scrollbars take up space. */
import { expect, test } from '../support/app-test.ts';
import { openArticle } from '../support/article.ts';
import { waitForNextFrame } from '../support/frames.ts';
import { LAPTOP_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';

test.use({
  viewport: LAPTOP_VIEWPORT,
  isMobile: false,
  hasTouch: false,
  launchOptions: ({ launchOptions }, use) => use({ ...launchOptions, ignoreDefaultArgs: ['--hide-scrollbars'] }),
});

test('the page keeps its scroll position and width behind a dialog, and scrolls again afterwards', async ({ page }) => {
  await openArticle(page, 'learn/5.3/kafka-acknowledgements/#minimum-is-no-quorum');
  const getMainBox = () => page.locator('main').boundingBox();
  const boxBefore = await getMainBox();
  await page.locator('#minimum-is-no-quorum sup a').first().click();
  await expect(page.getByRole('dialog')).toBeVisible();
  for (const x of [20, LAPTOP_VIEWPORT.width / 2]) {
    await page.mouse.move(x, LAPTOP_VIEWPORT.height / 2);
    await page.mouse.wheel(0, 300);
    await page.keyboard.press('PageDown');
    await waitForNextFrame(page);
  }
  expect(await getMainBox()).toEqual(boxBefore);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await getMainBox()).toEqual(boxBefore);
  await waitForNextFrame(page);
  await page.keyboard.press('PageDown');
  await expect.poll(getMainBox).not.toEqual(boxBefore);
});
