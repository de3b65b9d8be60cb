/** Runs that were recorded on real servers reach the device after the core course, and can then be read offline. */
import type { Locator } from '@playwright/test';
import { measureSiteBytes } from '#build/site-bytes.ts';
import { thisVersion } from '../support/builds.ts';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { listCachedOptionalFiles } from '../support/optional-files.ts';

test('the recorded runs are downloaded after the core course, and open offline', async ({ page, context }) => {
  const expected = measureSiteBytes(thisVersion.outDir)
    .optional.map(({ file }) => file)
    .filter((file) => file !== 'fallbacks.js');
  const asked: string[] = [];
  context.on('request', (request) => asked.push(new URL(request.url()).pathname.slice(1)));
  await open(page, '');
  await waitForInstall(page);
  await expect.poll(() => listCachedOptionalFiles(page)).toEqual(expected);
  const optional = asked.filter((path) => expected.includes(path));
  expect(optional.toSorted()).toEqual(expected.toSorted());
  const lastOfCore = asked.findLastIndex((path) => /^(assets|content)\//.test(path) && !expected.includes(path));
  expect(lastOfCore).toBeLessThan(asked.findIndex((path) => expected.includes(path)));
  expect(asked, 'a current browser never downloads the fallbacks').not.toContain('fallbacks.js');

  await context.setOffline(true);
  await open(page, 'learn/');
  await page.getByText('About this course').click();
  await page.getByRole('link', { name: 'Recorded on real servers' }).click();
  await page.getByRole('searchbox').fill('deadline exceeded');
  await page.locator('main li a').first().click();
  await expect(page.getByText(/^Seen on \S+ [\d.]+ · /)).toBeVisible();
  await expect(page.locator('samp', { hasText: 'deadline exceeded' }).first()).toBeVisible();

  await test.step('a removed run says so, and Back returns there from its model', async () => {
    await open(page, 'learn/records/redis-switch-on-aof/');
    await page.getByRole('link', { name: 'Test your design' }).click();
    await expect(page).toHaveURL(/\/design\/redis\//);
    await page.goBack();
    await expect(page.getByRole('heading', { name: 'This run was removed' })).toBeVisible();
    await expect(page).toHaveURL(/\/learn\/records\/redis-switch-on-aof\/$/);
  });
});

test.describe('a run that changes its servers', () => {
  const scratch = 'This was recorded on scratch servers.';

  /** The warning is visible, and ends above the first line of the run. */
  async function expectWarning(run: Locator, firstLine: Locator, danger: RegExp): Promise<void> {
    const warning = run.getByRole('note').filter({ hasText: scratch });
    await expect(warning).toBeVisible();
    await expect(warning).toContainText(danger);
    await expect(firstLine).toBeVisible();
    const above = await warning.boundingBox();
    const below = await firstLine.boundingBox();
    expect((above?.y ?? Infinity) + (above?.height ?? 0)).toBeLessThanOrEqual(below?.y ?? 0);
  }

  test('warns on its own page, and on paper', async ({ page }) => {
    await open(page, 'learn/records/file-size/');
    const main = page.getByRole('main');
    await expectWarning(main, main.getByRole('listitem').first(), /erases the history/);
    await page.emulateMedia({ media: 'print' });
    await expectWarning(main, main.getByRole('listitem').first(), /erases the history/);
  });

  test('warns in a lesson, also before its question is answered', async ({ page }) => {
    await open(page, 'learn/5.2/changing-the-members/#mistyped-member');
    const run = page.getByRole('figure', { name: 'A new member that nobody can reach' });
    await expectWarning(run, run.getByRole('listitem').first(), /a removal cannot be undone/);
  });

  test('warns under “At work”, also above a diagram of its messages', async ({ page }) => {
    await open(page, 'learn/5.2/raft-elects-a-leader/#election');
    const run = page.locator('#election');
    await expectWarning(run, run.locator('svg').first(), /Killing members/);
  });

  test('warns when the design tool leads to it', async ({ page }) => {
    await open(page, 'design/postgresql/');
    await page.getByRole('button', { name: 'Show the answers' }).click();
    await page.locator('#risk-lostWrite').click();
    await page.getByRole('button', { name: 'All steps' }).click();
    await page.locator('a[href*="/learn/records/"]').click();
    const main = page.getByRole('main');
    await expectWarning(main, main.getByRole('listitem').first(), /On a server in use/);
  });
});
