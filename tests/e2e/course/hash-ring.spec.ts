/** A reader adds and removes servers on the hash ring in the section about sharding. */
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';

const sectionPath = 'learn/5.3/splitting-the-data/';

test('the ring announces which keys move, whether it’s operated by pointer or keyboard', async ({ page }) => {
  await open(page, sectionPath);
  const addButton = page.getByRole('button', { name: 'Add D' });
  await addButton.click();
  await expectAnnounced(page, /^D joined, and 47 of 60 keys moved/);
  const removeButton = page.getByRole('button', { name: /^Remove D/ });
  await expect(removeButton).toBeFocused();

  await page.getByRole('button', { name: 'Ring', exact: true }).press('Enter');
  await expectAnnounced(page, /clockwise\. D joined, and 21 of 60 keys moved, from [A-C] to D\. A has 13 keys/);
  await removeButton.press('Space');
  await expectAnnounced(page, /^D left, and 21 of 60 keys moved, from D to [A-C]\./);

  await page
    .getByRole('img', { name: /^A ring of keys/ })
    .locator('[data-absent][data-server=E]')
    .click();
  await expect(page.getByRole('button', { name: /^Remove E/ })).toBeVisible();
});

test('the end of a section points to book chapters for further reading', async ({ page }) => {
  await open(page, 'learn/5.3/quorums-that-overlap/');
  await page.getByText('Skip section').click();
  await page.locator('[data-summary] summary', { hasText: 'Go deeper' }).click();
  await expect(page.getByRole('link', { name: /^Designing Data-Intensive Applications/ })).toBeVisible();
  await expect(page.getByText(/Chapter 6, “Partitioning”/)).toBeVisible();
});
