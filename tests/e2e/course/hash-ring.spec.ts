/** A reader adds and removes servers on the ring of the section about shards. */
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';

const section = 'learn/5.3/splitting-the-data/';

test('the ring says what moves after a tap and after a key', async ({ page }) => {
  await open(page, section);
  const add = page.getByRole('button', { name: 'Add D' });
  await add.click();
  await expectAnnounced(page, /^D joined, and 47 of 60 keys moved/);
  const remove = page.getByRole('button', { name: /^Remove D/ });
  await expect(remove).toBeFocused();

  await page.getByRole('button', { name: 'Ring', exact: true }).press('Enter');
  await expectAnnounced(page, /clockwise\. D joined, and 21 of 60 keys moved, from [A-C] to D\. A has 13 keys/);
  await remove.press('Space');
  await expectAnnounced(page, /^D left, and 21 of 60 keys moved, from D to [A-C]\./);

  await page
    .getByRole('img', { name: /^A ring of keys/ })
    .locator('[data-absent][data-server=E]')
    .click();
  await expect(page.getByRole('button', { name: /^Remove E/ })).toBeVisible();
});

test('the end of a section points to the chapters that go further', async ({ page }) => {
  await open(page, 'learn/5.3/quorums-that-overlap/');
  await page.getByText('Skip section').click();
  await page.locator('[data-summary] summary', { hasText: 'Go deeper' }).click();
  await expect(page.getByRole('link', { name: /^Designing Data-Intensive Applications/ })).toBeVisible();
  await expect(page.getByText(/Chapter 6, “Partitioning”/)).toBeVisible();
});
