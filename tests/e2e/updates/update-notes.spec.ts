/**
 * Tests the note on Today that explains an update. `tests/e2e/last-release/update.release.spec.ts` covers it with a
 * real update.
 */
import type { Locator, Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { restoreStudiedWeeks, seedStudiedWeeks } from '../support/studied-weeks.ts';
import { joinSync } from '../support/syncing.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block', reducedMotion: 'reduce' });

const SEEN_KEY = 'quorum.seen-update-notes';
/** These notes are too long for the space below Today's button. */
const notes = ['bridge', 'ferry'].map((id) => ({ id, text: `The ${id} is back. `.repeat(10).trim() }));

const findNote = (page: Page): Locator => page.getByRole('region', { name: 'What’s new' });
const readSeenIds = (page: Page): Promise<string | null> => page.evaluate((key) => localStorage.getItem(key), SEEN_KEY);
const measureLayout = (page: Page): Promise<readonly string[]> =>
  page
    .locator('main :is(h1, a, button):not([data-print=no] *)')
    .evaluateAll((elements) => elements.map((element) => JSON.stringify(element.getBoundingClientRect())));

test('a fresh install that restores a backup before the notes have loaded gets no note', async ({ page, site }) => {
  await page.route('**/content/update-notes-*.json', (route) => route.abort());
  await restoreStudiedWeeks(page, site.url);
  await page.route('**/content/update-notes-*.json', (route) => route.fulfill({ json: { notes } }));
  await open(page, '');
  await expect.poll(() => readSeenIds(page)).toBe('["bridge","ferry"]');
  await expect(page.getByRole('group', { name: 'Installing' })).toBeVisible();
  await expect(findNote(page)).toHaveCount(0);
});

test('the note loads late without shifting the layout or covering the button, and can be dismissed', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await page.addInitScript((key) => localStorage.removeItem(key), SEEN_KEY);
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/content/update-notes-*.json', (route) =>
    released.then(() => route.fulfill({ json: { notes } })),
  );
  await open(page, '');
  const button = page.locator('main [data-primary]');
  await expect(page.getByRole('group', { name: 'Installing' })).toBeVisible();
  const initialLayout = await measureLayout(page);
  release();
  await expect(findNote(page).getByRole('heading')).toBeInViewport({ ratio: 1 });
  expect(await measureLayout(page)).toEqual(initialLayout);
  const { y, height } = (await button.boundingBox())!;
  await expect.poll(async () => (await findNote(page).boundingBox())!.y).toBeGreaterThanOrEqual(y + height);
  await expect(findNote(page).getByRole('paragraph')).toHaveText(notes.map(({ text }) => text));

  await findNote(page).getByRole('button').press('Enter');
  await expect(findNote(page)).toHaveCount(0);
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  expect(await readSeenIds(page)).toBe('["bridge","ferry"]');
});

test('the sync status doesn’t push the note off the screen', async ({ page, site, code }) => {
  await seedStudiedWeeks(page, site.url);
  await joinSync(page, code);
  await page.addInitScript((key) => localStorage.removeItem(key), SEEN_KEY);
  await page.route('**/content/update-notes-*.json', (route) => route.fulfill({ json: { notes } }));
  await open(page, '');
  const syncStatus = page.getByRole('link', { name: /^Synced/ });
  const { y, height } = (await syncStatus.boundingBox())!;
  // The status now ends at the bottom of the screen, which leaves no room below it.
  await page.setViewportSize({ width: 360, height: Math.ceil(y + height) });
  await expect(findNote(page).getByRole('heading')).toBeInViewport({ ratio: 1 });
});
