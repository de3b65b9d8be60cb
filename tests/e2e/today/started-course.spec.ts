/**
 * A visitor who arrived through a link and left partway through counts as a returning learner from their next start.
 */
import type { Page } from '@playwright/test';
import { expect, morningAfter, open, test } from '../support/app-test.ts';
import { answerItem, readCurrentItem } from '../support/check-taker.ts';

async function expectOfferedTomorrow(page: Page, path: string): Promise<void> {
  await expect(page.locator('html')).toHaveAttribute('data-returning');
  await page.clock.setFixedTime(morningAfter(1));
  await open(page, '');
  const taskList = page.getByRole('list', { name: 'Your day' });
  await expect(taskList.getByRole('link').last()).toHaveAttribute('href', new RegExp(`${path}$`));
  await expect(page.locator('html')).toHaveAttribute('data-returning');
}

test('an unfinished check is offered again the next day, without the welcome screen', async ({ page }) => {
  await open(page, 'check/5.2/');
  await expect(page.locator('html')).not.toHaveAttribute('data-returning');
  await page.getByRole('button', { name: 'Start', exact: true }).tap();
  await expect(page.locator('html')).toHaveAttribute('data-returning');
  await answerItem(page, await readCurrentItem(page, '5.2'), true, 'Sure');
  await page.getByRole('img', { name: '1 answered' }).waitFor();
  await expectOfferedTomorrow(page, 'check/5.2/#continue');
});
