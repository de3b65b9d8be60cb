/** A design review survives moving between this version and real builds of earlier releases. */
import { readFile } from 'node:fs/promises';
import type { Browser, Page } from '@playwright/test';
import { restoreBackup } from '#tests/support/browser.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import {
  DECKS_RELEASE,
  isGitHistoryMissing,
  LAST_RELEASE,
  LEVELS_RELEASE,
  STEPS_RELEASE,
} from '#tests/support/other-commits.ts';
import { expect, firstMorning, open, test } from '../support/app-test.ts';
import { decksRelease, lastRelease, levelsRelease, stepsRelease, thisVersion } from '../support/builds.ts';
import { serveReplaceable } from '../support/replaceable-site.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { olderReleasesTag } from '../support/release-tags.ts';

test.skip(
  isGitHistoryMissing(LAST_RELEASE, LEVELS_RELEASE, DECKS_RELEASE, STEPS_RELEASE),
  'The history has no earlier release to build.',
);
test.use({ serviceWorkers: 'block' });

/** Advice that an earlier release gave and this version no longer shows. */
const WITHDRAWN_ADVICE = 'Restart a crashed master only after the failover';
/** The learner's own answer. It quotes the withdrawn advice, but must never be removed. */
const TYPED_ANSWER = `Our runbook says “${WITHDRAWN_ADVICE}”.`;

async function addToReview(page: Page, configUrl: string, reviewName: string): Promise<void> {
  await open(page, configUrl);
  await clickButton(page, 'Add to a review');
  await clickButton(page, reviewName);
  await page.getByRole('link', { name: 'Open the review' }).click();
}

/** Accepts a risk in an earlier release, and returns the link to its run. */
async function acceptFirstRisk(page: Page): Promise<string> {
  await page.getByLabel('We accept this risk').first().check();
  return (await page.getByRole('link', { name: 'Watch it' }).first().getAttribute('href')) ?? '';
}

async function exportMarkdown(page: Page): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), clickButton(page, 'Export as Markdown')]);
  return readFile(await download.path(), 'utf8');
}

/**
 * Opens the current review on a new device, by restoring a backup there. An old release can't simply use the same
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

for (const release of [lastRelease, levelsRelease]) {
  test(
    `a review keeps its answers, trap selections and accepted risks when it moves from ${release.id} to this version and back`,
    release === lastRelease ? {} : olderReleasesTag,
    async ({ page, browser }) => {
      const site = await serveReplaceable(release);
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
      await expect
        .poll(async () => JSON.stringify(await dumpDatabase(page)))
        .toMatch(/^(?=.*Our runbook)(?=.*"Accepted")/);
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

      await site.replace(release);
      const oldDevice = await openOnAnotherDevice(page, browser, site.url);
      await expectReview(oldDevice, 2);
      await oldDevice.context().close();
      await site.close();
    },
  );
}

test(
  'a review keeps its answers, trap selections and accepted risks when it moves from 1.5.0 to this version and back',
  olderReleasesTag,
  async ({ page, browser }) => {
    const site = await serveReplaceable(decksRelease);
    await addToReview(page, `${site.url}design/retry/#v=1`, 'A new review');
    await page.getByLabel('Which system?').fill('Checkout');
    await page.locator('textarea').first().fill(TYPED_ANSWER);
    await page.getByText('Traps: 3 to check').first().click();
    await page.getByLabel('It applies to us').first().check();
    await page.getByLabel('Ruled out').nth(1).check();
    const acceptedRunUrl = await acceptFirstRisk(page);
    await expect(page.getByText(/^2 open risks.*saved on this device/)).toBeVisible();

    await site.replace(thisVersion);
    await page.reload();
    await expect(page.getByRole('heading', { name: '2 open risks, 1 accepted' })).toBeVisible();
    await expect(page.getByText('Answered · 1 trap applies · 1 trap to check')).toBeVisible();
    await expect(page.locator('textarea').first()).toHaveValue(TYPED_ANSWER);
    await expect(page.locator('li:has(:checked) a[href*="/run/"]')).toHaveAttribute('href', acceptedRunUrl);
    await page.locator('#risk-1 summary').click();
    await expect(page.locator('#risk-1').getByRole('link', { name: 'Option A' })).toBeVisible();

    await addToReview(page, `${site.url}design/etcd/#v=1`, 'Checkout');
    const etcdRisks = page.locator('[id^=risk-]:has(a[href*="etcd/run/"])');
    await etcdRisks.first().getByLabel('Accept').check();
    await expect(page.getByText('Saved on this device')).toBeVisible();
    const riskTexts = await etcdRisks.locator('[id$=caveat]').allInnerTexts();
    const headlines = riskTexts.map((text) => text.replace(/\. .*/, '.'));
    const caveat = riskTexts.at(-1)?.replace(/^.*?\. /, '');

    await site.replace(decksRelease);
    const oldDevice = await openOnAnotherDevice(page, browser, site.url);
    await expect(oldDevice.locator('textarea').first()).toHaveValue(TYPED_ANSWER);
    await expect(oldDevice.locator('main input:checked')).toHaveCount(4);
    const [openRisks, afterOpenRisks] = (await exportMarkdown(oldDevice))
      .replaceAll('`', '')
      .split('## Accepted risks');
    for (const headline of headlines.slice(1)) expect(openRisks).toContain(`etcd: ${headline}`);
    expect(openRisks).toContain(`| ${caveat} |`);
    expect(openRisks).not.toMatch(/out of date|no longer shown/);
    expect(afterOpenRisks).toContain(`etcd: ${headlines[0]}`);
    expect(afterOpenRisks).toMatch(/## Configuration: etcd.*### Compared with/s);
    await oldDevice.context().close();
    await site.close();
  },
);

test(
  'a saved review loses only its withdrawn advice, and the old release can read what this version adds',
  olderReleasesTag,
  async ({ page, browser }) => {
    const site = await serveReplaceable(stepsRelease);
    await addToReview(page, `${site.url}design/redis/#v=1`, 'A new review');
    await page.getByLabel('Which system?').fill('Sessions');
    await page.getByRole('textbox', { name: /^1\./ }).fill(TYPED_ANSWER);
    const acceptedRunUrl = await acceptFirstRisk(page);
    await expect(page.getByText(`What helps: “${WITHDRAWN_ADVICE}”`).first()).toBeVisible();
    await expect
      .poll(async () => JSON.stringify(await dumpDatabase(page)))
      .toMatch(/^(?=.*Our runbook)(?=.*"Accepted")/);

    await site.replace(thisVersion);
    await page.reload();
    await expect(page.getByText(/no longer shown, because following it could lose data/)).toHaveCount(1);
    await expect(page.locator('textarea').first()).toHaveValue(TYPED_ANSWER);
    await expect(page.locator('li:has(:checked) a[href*="/run/"]')).toHaveAttribute('href', acceptedRunUrl);
    await expect(page.locator('main')).not.toContainText(/Restart a crashed master only|out of date/);
    const markdown = await exportMarkdown(page);
    expect(markdown).toContain(TYPED_ANSWER);
    expect(markdown.replace(TYPED_ANSWER, '')).not.toMatch(/Restart a crashed master only|hold it back only/);
    expect(markdown).toMatch(/could lose data.*Give every server a zone of its own/s);
    expect(JSON.stringify(await dumpDatabase(page))).toContain('hold it back only if that file is missing');

    await addToReview(page, `${site.url}design/etcd/#v=1`, 'Sessions');
    await expect(page.getByRole('region', { name: 'Risks' })).toContainText('etcd · Loss');
    await site.replace(stepsRelease);
    const oldDevice = await openOnAnotherDevice(page, browser, site.url);
    await expect(oldDevice.getByRole('region', { name: 'Open risks' })).toContainText('etcd: A lost zone can lose');
    await expect(oldDevice.locator('main')).not.toContainText(/out of date/);
    await oldDevice.context().close();
    await site.close();
  },
);
