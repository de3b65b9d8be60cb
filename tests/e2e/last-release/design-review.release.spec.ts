/** A design review survives moving between this version and the last release's real build. */
import type { Browser, Page } from '@playwright/test';
import { restoreBackup } from '#tests/support/browser.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { expect, firstMorning, open, test } from '../support/app-test.ts';
import { lastRelease, thisVersion } from '../support/builds.ts';
import { serveReplaceable } from '../support/replaceable-site.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test.skip(isLastReleaseMissing(), 'The history does not have the last release.');
test.use({ serviceWorkers: 'block' });

const TYPED_ANSWER = 'Our runbook says that we retry three times.';

async function addToReview(page: Page, configUrl: string, reviewName: string): Promise<void> {
  await open(page, configUrl);
  await page.getByRole('button', { name: /^Add to a (design )?review/ }).click();
  await clickButton(page, reviewName);
  await page.getByRole('link', { name: /^Open the (design )?review/ }).click();
}

/**
 * Opens the current review on a new device, by restoring a backup there. The last release can't simply use the same
 * database, because it may reject one that this version has upgraded.
 */
async function openOnAnotherDevice(page: Page, browser: Browser, siteUrl: string): Promise<Page> {
  const { events } = await dumpDatabase(page);
  const header = {
    format: 'quorum-backup',
    version: 1,
    exportedAt: firstMorning,
    device: 'laptop',
    events: events.length,
  };
  const otherDevice = await (await browser.newContext({ serviceWorkers: 'block' })).newPage();
  await restoreBackup(otherDevice, siteUrl, [header, ...events].map((line) => JSON.stringify(line)).join('\n'));
  await open(otherDevice, page.url());
  return otherDevice;
}

test('a review keeps its answers, trap selections and accepted risks when it moves from the last release to this version and back', async ({
  page,
  browser,
}) => {
  const site = await serveReplaceable(lastRelease);
  await addToReview(page, `${site.url}design/retry/#v=1`, 'A new review');
  await page.getByLabel('Which system?').fill('Checkout');
  await page.getByText('3 traps to check').first().click();
  await page.locator('textarea').first().fill(TYPED_ANSWER);
  await page
    .getByLabel(/applies/i)
    .first()
    .check();
  await page.getByLabel('Ruled out').nth(1).check();
  await page.getByLabel('Accept').first().check();
  await expect.poll(async () => JSON.stringify(await dumpDatabase(page))).toMatch(/^(?=.*Our runbook)(?=.*"Accepted")/);
  const expectReview = async (device: Page, acceptedCount: number) => {
    await expect(device.getByRole('heading', { name: `open risks, ${acceptedCount} accepted` })).toBeVisible();
    await expect(device.getByText('Answered · 1 trap applies · 1 trap to check')).toBeVisible();
    await expect(device.locator('textarea').first()).toHaveValue(TYPED_ANSWER);
    await expect(device.locator('main')).not.toContainText(/out of date|no longer shown/);
  };

  await site.replace(thisVersion);
  await page.reload();
  await expectReview(page, 1);
  await addToReview(page, `${site.url}design/etcd/#v=1`, 'Checkout');
  await page.locator('[id^=risk-]:has(a[href*="etcd/run/"])').first().getByLabel('Accept').check();
  await expect(page.getByText('Saved on this device')).toBeVisible();

  await site.replace(lastRelease);
  const oldDevice = await openOnAnotherDevice(page, browser, site.url);
  await expectReview(oldDevice, 2);
  await oldDevice.context().close();
  await site.close();
});
