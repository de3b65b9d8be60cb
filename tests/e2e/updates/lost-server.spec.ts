/** The server disappears during a first visit, before the app has loaded the code that it only needs later. */
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { buttonNamed } from '../support/own-cards.ts';

/** Opens a page, and fails every request from the moment that its background work starts. Returns its uncaught errors. */
async function openAndLoseServer(page: Page, path: string): Promise<readonly string[]> {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.addInitScript(() => {
    const { requestIdleCallback } = window;
    const whenServerLost = new Promise((resolve) => addEventListener('serverlost', resolve));
    window.requestIdleCallback = (callback) => {
      void whenServerLost.then(() => requestIdleCallback(callback, { timeout: 1 }));
      return 0;
    };
  });
  await open(page, path);
  await page.route('**/*', (route) => route.abort());
  await page.evaluate(() => dispatchEvent(new Event('serverlost')));
  return errors;
}

test('the app says that it needs a connection, and explains a page that it can’t open, without an uncaught error', async ({
  page,
}) => {
  const errors = await openAndLoseServer(page, '');
  await expect(page.getByRole('main')).toContainText('Quorum needs a connection here');
  await firstQuestionOption(page, true).click();
  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Practise' }).click();
  await expect(page.getByRole('heading', { name: 'Not on this device' })).toBeVisible();
  expect(errors).toEqual([]);
});

test('Settings explains a backup or a reminder whose code it can’t download, without an uncaught error', async ({
  page,
}) => {
  await page.route('**/assets/open-backup-*', (route) => route.abort());
  const errors = await openAndLoseServer(page, 'you/settings/');
  const explanations = page.getByRole('main').getByText('hasn’t been downloaded yet');
  await buttonNamed(page, 'Save a backup').click();
  await expect(explanations).toHaveCount(1);
  await page.getByText('Daily reminder').click();
  await buttonNamed(page, 'Create calendar file').click();
  await expect(explanations).toHaveCount(2);
  expect(errors).toEqual([]);
});
