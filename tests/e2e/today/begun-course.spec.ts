/** Somebody who came through a link and left in the middle is a returning learner from their next start on. */
import type { Page } from '@playwright/test';
import { expect, morningAfter, open, test } from '../support/app-test.ts';
import { answerItem, readCurrentItem } from '../support/check-taker.ts';

async function expectOfferedTomorrow(page: Page, path: string): Promise<void> {
  await expect(page.locator('html')).toHaveAttribute('data-returning');
  await page.clock.setFixedTime(morningAfter(1));
  await open(page, '');
  const day = page.getByRole('list', { name: 'Your day' });
  await expect(day.getByRole('link').last()).toHaveAttribute('href', new RegExp(`${path}$`));
  await expect(page.locator('html')).toHaveAttribute('data-returning');
}

test('a check that was only begun is offered again, without the welcome', async ({ page }) => {
  await open(page, 'check/5.2/');
  await expect(page.locator('html')).not.toHaveAttribute('data-returning');
  await page.getByRole('button', { name: 'Start', exact: true }).tap();
  await expect(page.locator('html')).toHaveAttribute('data-returning');
  await answerItem(page, await readCurrentItem(page, '5.2'), true, 'Sure');
  await page.getByRole('img', { name: '1 answered' }).waitFor();
  await expectOfferedTomorrow(page, 'check/5.2/#continue');
});
