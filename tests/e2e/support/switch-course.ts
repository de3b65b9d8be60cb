import type { Page } from '@playwright/test';
import { expect, open, test as base, waitForAppStart, waitForInstall } from './app-test.ts';
import { thisVersion, type SiteBuild } from './builds.ts';
import { buttonNamed } from './own-cards.ts';
import {
  checkForNewVersion,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from './replaceable-site.ts';

export const MOON_SECTION_PATH = 'learn/1.1/changing-shape/';

/** `host` serves this version until a test publishes another build there. */
export const test = base.extend<{ readonly host: ReplaceableSite }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  host: async ({}, use) => {
    const host = await serveReplaceable(thisVersion);
    await use(host);
    await host.close();
  },
  baseURL: ({ host }, use) => use(host.url),
});

/** Publishes another build, and accepts the installed app's offer to update to it. */
export async function switchTo(page: Page, host: ReplaceableSite, build: SiteBuild): Promise<void> {
  await open(page, '');
  await waitForInstall(page);
  await host.replace(build);
  expect(await checkForNewVersion(page)).toBe(true);
  await updatePrompt(page).click();
  await expectRunningBuild(page, build);
  await waitForAppStart(page);
}

export async function deleteEverything(page: Page): Promise<void> {
  await open(page, 'you/settings/');
  await buttonNamed(page, 'Delete everything…').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete everything' }).click();
  await expect(page.locator('main').getByText('Everything has been deleted')).toBeVisible();
}
