/** The design tool compares configurations, and never gives instructions for operating a server. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { clickButton } from '#tools/screenshots/scene.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/shared-tab-test.ts';

test.use({ viewport: { width: 360, height: 740 } });

const OPERATING_ADVICE_PATTERN =
  /would help first|do not recommend|only after the failover|Promote the standby|before every promotion/i;

/** Adds the open configuration to a new design review, and returns that review's Markdown export. */
async function exportAsNewReview(page: Page): Promise<string> {
  await clickButton(page, 'Add to a review');
  await clickButton(page, 'A new review');
  await page.getByRole('link', { name: 'Open the review' }).tap();
  const [download] = await Promise.all([page.waitForEvent('download'), clickButton(page, 'Export as Markdown')]);
  return readFile(await download.path(), 'utf8');
}

test('Redis is compared with another zone placement, with what changes, a warning, the cost and a link to the docs', async ({
  page,
}) => {
  await open(page, 'design/redis/');
  await clickButton(page, 'Show the answers');
  const zonesAlternative = page.getByRole('group', { name: /^Every server in [^+]*$/ });
  await expect(zonesAlternative).toBeVisible();
  await clickButton(page, 'Compare');
  await expect(page.getByRole('heading', { name: 'Compare' })).toBeFocused();
  await expect(zonesAlternative.getByRole('list', { name: 'What changes' })).toHaveText(
    /All in one zone →.*three zones/,
  );
  await expect(zonesAlternative.getByRole('img')).toHaveAccessibleName(/^The alternative: .*Zone 3/);
  await expect(zonesAlternative).toContainText(/Before you change this.*as long as .*Cost/);
  await expect(zonesAlternative.getByRole('link').first()).toHaveAttribute('href', /^https:\/\/redis\.io\/.*#/);
  await expect(zonesAlternative.locator('ol, pre')).toHaveCount(0);
  await zonesAlternative.getByRole('button', { name: 'Test this configuration' }).tap();
  await expect(page).toHaveURL(/zones=1%2B1%2B1.*restart=automatic/);
  await clickButton(page, 'Undo the change');
  await expect(page).toHaveURL(/zones=3&/);
});

for (const configPath of ['redis/#v=1', 'postgresql/#standbys=2&names=any-1-BC&v=1']) {
  test(`neither the verdict of ${configPath} nor its export says how to operate a server`, async ({ page }) => {
    await open(page, `design/${configPath}`);
    expect(await exportAsNewReview(page)).not.toMatch(OPERATING_ADVICE_PATTERN);
    await page.goBack();
    await expect(page.locator('main [role=group]').first()).toBeAttached();
    expect((await page.locator('main [role=group]').allTextContents()).join()).not.toMatch(OPERATING_ADVICE_PATTERN);
  });
}

test('a verdict, its review and its export all mention the data losses that the model can’t see', async ({ page }) => {
  const lossPattern = /resulting failover then lose commits/;
  await open(page, 'design/postgresql/#standbys=2&failover=patroni&mode=on&strict=true&v=1');
  await expect(page.locator('[data-verdict]')).toContainText(/Outside the model|the model can’t see/);
  await expect(page.getByText(lossPattern)).toBeVisible();
  expect(await exportAsNewReview(page)).toMatch(lossPattern);
  await expect(page.getByRole('region', { name: 'Risks' })).toContainText(lossPattern);
});

test('CloudNativePG in two zones is compared with its safe settings, including where to put the standby', async ({
  page,
}) => {
  const settings = 'standbys=1&zones=1%2B1&failover=cnpg&synchronous=any-1&durability=preferred&failoverQuorum=true';
  await open(page, `design/postgresql/#${settings}&v=1`);
  await expect(page.locator('[role=group]').filter({ hasText: 'failover quorum' })).toContainText(
    /1 \+ 1 \+ 1 in three zones.*Two crashes can no longer lose an acknowledged write/,
  );
  await expect(page.locator('main')).not.toContainText('recommend');
});
