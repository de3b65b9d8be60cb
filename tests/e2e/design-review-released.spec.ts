/** A design review passes between the real build of ac334263, whose advice could lose data, and this version. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { restoreBackup } from '#tests/support/browser.ts';
import { press } from '#tools/screenshots/scene.ts';
import { lacksHistory, STEPS_RELEASE } from '#tests/support/other-commits.ts';
import { expect, firstMorning, open, test } from './support/app-test.ts';
import { stepsRelease, thisVersion } from './support/builds.ts';
import { serveReplaceable } from './support/replaceable-site.ts';
import { stored } from './support/stored.ts';
import { olderReleases } from './support/release-tags.ts';

test.skip(lacksHistory(STEPS_RELEASE), 'The history has no earlier release to build.');
test.use({ serviceWorkers: 'block' });

const WITHDRAWN = 'Restart a crashed master only after the failover';
const TYPED = `Our runbook says “${WITHDRAWN}”.`;

async function addToReview(page: Page, setUp: string, review: string): Promise<void> {
  await open(page, setUp);
  await press(page, 'Add to a review');
  await press(page, review);
  await page.getByRole('link', { name: 'Open the review' }).click();
}

test(
  'a saved review loses only its withdrawn advice, and the old release reads what this one adds',
  olderReleases,
  async ({ page, browser }) => {
    const site = await serveReplaceable(stepsRelease);
    await addToReview(page, `${site.url}design/redis/#v=1`, 'A new review');
    await page.getByLabel('Which system?').fill('Sessions');
    await page.getByRole('textbox', { name: /^1\./ }).fill(TYPED);
    await page.getByLabel('We accept this risk').first().check();
    await expect(page.getByText(`What helps: “${WITHDRAWN}”`).first()).toBeVisible();
    await expect.poll(async () => JSON.stringify(await stored(page))).toMatch(/^(?=.*Our runbook)(?=.*"Accepted")/);
    const review = page.url();

    await site.replace(thisVersion);
    await page.reload();
    await expect(page.getByText(/no longer shown, because following it could lose data/)).toHaveCount(1);
    await expect(page.getByRole('textbox', { name: /^1\./ })).toHaveValue(TYPED);
    await expect(page.getByLabel('We accept this risk').first()).toBeChecked();
    await expect(page.locator('main')).not.toContainText(/Restart a crashed master only|out of date/);
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Export as Markdown')]);
    const text = await readFile(await download.path(), 'utf8');
    expect(text).toContain(TYPED);
    expect(text.replace(TYPED, '')).not.toMatch(/Restart a crashed master only|hold it back only/);
    expect(text).toMatch(/could lose data.*Give every server a zone of its own/s);
    expect(JSON.stringify(await stored(page))).toContain('hold it back only if that file is missing');

    await addToReview(page, `${site.url}design/etcd/#v=1`, 'Sessions');
    await expect(page.getByRole('region', { name: 'Open risks' })).toContainText('etcd: A lost zone can lose');
    const { events } = await stored(page);
    const header = {
      format: 'quorum-backup',
      version: 1,
      exportedAt: firstMorning,
      device: 'laptop',
      events: events.length,
    };

    // The old release refuses a database that this version has upgraded, so it reads the review on another device.
    await site.replace(stepsRelease);
    const phone = await browser.newContext({ serviceWorkers: 'block' });
    const old = await phone.newPage();
    await restoreBackup(old, site.url, [header, ...events].map((line) => JSON.stringify(line)).join('\n'));
    await open(old, review);
    await expect(old.getByRole('region', { name: 'Open risks' })).toContainText('etcd: A lost zone can lose');
    await expect(old.locator('main')).not.toContainText(/out of date/);
    await phone.close();
    await site.close();
  },
);
