/** A learner searches for words that aren't in the course, and returns from a result. */
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/shared-tab-test.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { fillNewCard, saveCard } from '../support/own-cards.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ viewport: { width: 360, height: 740 } });

test('search says that a word wasn’t found anywhere, until the learner writes it on a card', async ({ page }) => {
  const field = page.getByRole('searchbox');
  await open(page, 'search/');
  await field.fill('planet');
  await expectAnnounced(page, '“planet” was not found anywhere. 0 results');
  const note = '“planet” was not found anywhere. The results are only for “message”.';
  await field.fill('planet message');
  await expectAnnounced(page, note);
  await expect(page.getByRole('main').getByText(note, { exact: true })).toBeInViewport();
  await expect(field).toBeFocused();
  await field.fill(`${'Identifier'.repeat(11)} message`);
  await expectAnnounced(page, 'IdentifierIdentifier');
  expect(await findHorizontalOverflow(page)).toEqual([]);

  await field.fill('Identifier'.repeat(11));
  await expect(page.getByRole('heading', { name: /^Nothing found/ })).toBeVisible();
  expect(await findHorizontalOverflow(page)).toEqual([]);

  await fillNewCard(page, 'Which planets have rings?', 'The four outer ones.');
  await saveCard(page);
  await open(page, 'search/?q=planet');
  await expect(page.getByRole('link', { name: 'Which planets have rings?' })).toBeVisible();
  await expectAnnounced(page, /^1 result/);
});

const searches = [
  ['latency', '/concepts/'],
  ['charged or not', '/puzzles/'],
  ['failure domain', '/questions/'],
] as const;

// These pages share their header.
for (const [[query, path], details] of tagWalkCases(searches, () => ['header'])) {
  test(
    `the back arrow returns to the search from a result in ${path}, even after a reload`,
    details,
    async ({ page }) => {
      await open(page, `search/?q=${encodeURIComponent(query)}`);
      await page.getByRole('list', { name: 'Results' }).locator(`a[href^="${path}"]`).first().click();
      await expect(page.getByRole('link', { name: 'Back to search' })).toBeAttached();
      await page.reload();
      await page.getByRole('link', { name: 'Back to search' }).click();
      await expect(page.getByRole('searchbox')).toHaveValue(query);
    },
  );
}
