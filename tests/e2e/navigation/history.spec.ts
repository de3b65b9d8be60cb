import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

const getScrollY = (page: Page) => page.evaluate(() => Math.round(scrollY));

test('each history entry keeps its own open disclosures, scroll position and focus, going back and forward', async ({
  page,
}) => {
  const conceptLinks = page.locator('main a[href*="/concepts/"]');
  /** Opens the glossary and follows one of its links. Returns the scroll position at which the list was left. */
  const followConceptLink = async (index: number) => {
    await page.locator('summary', { hasText: 'Glossary' }).click();
    await conceptLinks.nth(index).scrollIntoViewIfNeeded();
    const scrollTop = await getScrollY(page);
    await conceptLinks.nth(index).click();
    await expect(page).not.toHaveTitle(listTitle);
    await expect(page.locator('main h1')).toBeFocused();
    return scrollTop;
  };
  await open(page, 'concepts/');
  const listTitle = await page.title();
  const firstScrollY = await followConceptLink(20);
  // Turn the header's back arrow into an ordinary link, so that it opens the list in a new history entry.
  const backArrow = page.locator('main a[href$="/concepts/"]').first();
  await backArrow.evaluate((link) => link.removeAttribute('data-returns'));
  await backArrow.click();
  await expect(page).toHaveTitle(listTitle);
  await expect.poll(() => getScrollY(page)).toBe(0);
  const secondScrollY = await followConceptLink(60);
  expect(secondScrollY).toBeGreaterThan(firstScrollY);

  // Each row has the history steps to take, then the link that should have the focus, and the expected scroll position.
  for (const [steps, index, scrollTop] of [
    [-1, 60, secondScrollY],
    [-2, 20, firstScrollY],
    [2, 60, secondScrollY],
  ] as const) {
    if (Math.abs(steps) === 2) {
      await page.evaluate((step) => history.go(step), steps / 2);
      await expect(page).not.toHaveTitle(listTitle);
    }
    await page.evaluate((step) => history.go(step), Math.sign(steps));
    await expect(conceptLinks.nth(index)).toBeFocused();
    await expect.poll(() => getScrollY(page)).toBe(scrollTop);
    await expectAnnounced(page, listTitle);
  }
});
