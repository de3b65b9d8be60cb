import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

const scrolled = (page: Page) => page.evaluate(() => Math.round(scrollY));

test('each entry of the history keeps its own folds, scroll position and focus, backwards and forwards', async ({
  page,
}) => {
  const concepts = page.locator('main a[href*="/concepts/"]');
  const follow = async (index: number) => {
    await page.locator('summary', { hasText: 'Glossary' }).click();
    await concepts.nth(index).scrollIntoViewIfNeeded();
    const top = await scrolled(page);
    await concepts.nth(index).click();
    await expect(page).not.toHaveTitle(title);
    await expect(page.locator('main h1')).toBeFocused();
    return top;
  };
  await open(page, 'concepts/');
  const title = await page.title();
  const first = await follow(20);
  // As an ordinary link, the arrow opens the list afresh.
  const arrow = page.locator('main a[href$="/concepts/"]').first();
  await arrow.evaluate((link) => link.removeAttribute('data-returns'));
  await arrow.click();
  await expect(page).toHaveTitle(title);
  await expect.poll(() => scrolled(page)).toBe(0);
  const second = await follow(60);
  expect(second).toBeGreaterThan(first);

  for (const [steps, index, top] of [
    [-1, 60, second],
    [-2, 20, first],
    [2, 60, second],
  ] as const) {
    if (Math.abs(steps) === 2) {
      await page.evaluate((step) => history.go(step), steps / 2);
      await expect(page).not.toHaveTitle(title);
    }
    await page.evaluate((step) => history.go(step), Math.sign(steps));
    await expect(concepts.nth(index)).toBeFocused();
    await expect.poll(() => scrolled(page)).toBe(top);
    await expectAnnounced(page, title);
  }
});
