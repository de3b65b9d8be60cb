/** Runs that were recorded on real servers are downloaded after the core course, and can then be read offline. */
import type { Locator } from '@playwright/test';
import { measureSiteBytes } from '#tools/bench/site-bytes.ts';
import { thisVersion } from '../support/builds.ts';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { listCachedOptionalFiles } from '../support/optional-files.ts';

test('the recorded runs are downloaded after the core course, and open offline', async ({ page, context }) => {
  const optionalFiles = measureSiteBytes(thisVersion.outDir)
    .optional.map(({ file }) => file)
    .filter((file) => file !== 'fallbacks.js');
  const requestedPaths: string[] = [];
  context.on('request', (request) => requestedPaths.push(new URL(request.url()).pathname.slice(1)));
  await open(page, '');
  await waitForInstall(page);
  await expect.poll(() => listCachedOptionalFiles(page)).toEqual(optionalFiles);
  const requestedOptionalFiles = requestedPaths.filter((path) => optionalFiles.includes(path));
  expect(requestedOptionalFiles.toSorted()).toEqual(optionalFiles.toSorted());
  const lastCoreIndex = requestedPaths.findLastIndex(
    (path) => /^(assets|content)\//.test(path) && !optionalFiles.includes(path),
  );
  expect(lastCoreIndex).toBeLessThan(requestedPaths.findIndex((path) => optionalFiles.includes(path)));
  expect(requestedPaths, 'a current browser never downloads the fallbacks').not.toContain('fallbacks.js');

  await context.setOffline(true);
  await open(page, 'learn/');
  await page.getByText('About this course').click();
  await page.getByRole('link', { name: 'Recorded on real servers' }).click();
  await page.getByRole('searchbox').fill('deadline exceeded');
  await page.locator('main li a').first().click();
  await expect(page.getByText(/^Seen on \S+ [\d.]+ · /)).toBeVisible();
  await expect(page.locator('samp', { hasText: 'deadline exceeded' }).first()).toBeVisible();
});

test.describe('a run that changes its servers', () => {
  const warningText = 'This was recorded on scratch servers.';

  /** Asserts that the warning is visible, describes the danger, and ends above the first line of the run. */
  async function expectWarning(run: Locator, firstLine: Locator, danger: RegExp): Promise<void> {
    const warning = run.getByRole('note').filter({ hasText: warningText });
    await expect(warning).toBeVisible();
    await expect(warning).toContainText(danger);
    await expect(firstLine).toBeVisible();
    const warningBox = await warning.boundingBox();
    const firstLineBox = await firstLine.boundingBox();
    expect((warningBox?.y ?? Infinity) + (warningBox?.height ?? 0)).toBeLessThanOrEqual(firstLineBox?.y ?? 0);
  }

  test('shows a warning on its own page, and in print', async ({ page }) => {
    await open(page, 'learn/records/file-size/');
    const main = page.getByRole('main');
    await expectWarning(main, main.getByRole('listitem').first(), /erases the history/);
    await page.emulateMedia({ media: 'print' });
    await expectWarning(main, main.getByRole('listitem').first(), /erases the history/);
  });

  test('shows a warning when opened from the design tool', async ({ page }) => {
    await open(page, 'design/postgresql/');
    await page.getByRole('button', { name: 'Show the answers' }).click();
    await page.locator('#risk-lostWrite').click();
    await page.getByRole('button', { name: 'All steps' }).click();
    await page.locator('a[href*="/learn/records/"]').click();
    const main = page.getByRole('main');
    await expectWarning(main, main.getByRole('listitem').first(), /On a server in use/);
  });
});
