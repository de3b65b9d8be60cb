/** Whatever worked offline before an update still works after it, although the new version has never been online. */
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, open, waitForInstall } from '../support/app-test.ts';
import { nextVersion, thisVersion } from '../support/builds.ts';
import { importSummary } from '../support/import-file.ts';
import { chooseAnkiPackage, expectOptionalPagesToOpen, waitForOptionalFiles } from '../support/optional-files.ts';
import { enableMarkdown, fillNewCard, openOwnCard, saveCard } from '../support/own-cards.ts';
import {
  checkForNewVersion,
  closeAppUntilUpdated,
  expectRunningBuild,
  listCachedFiles,
  updatePrompt,
} from '../support/replaceable-site.ts';
import { test } from '../support/switch-course.ts';
import { publishUpdate } from '../support/takeover.ts';

test.beforeEach(async ({ page }) => {
  await open(page, '');
  await waitForInstall(page);
  await waitForOptionalFiles(page);
});

/** Replaces a cache's files, as if the installed version had divided its content and code into other files. */
const replaceCachedFiles = (page: Page, cacheName: string, paths: readonly string[]): Promise<void> =>
  page.evaluate(
    async ([name, newPaths]) => {
      const cache = await caches.open(`${name} ${location.origin}/`);
      for (const request of await cache.keys()) await cache.delete(request);
      for (const path of newPaths) await cache.put(path, new Response(''));
    },
    [cacheName, paths] as const,
  );

async function expectAnkiPackageToOpen(page: Page): Promise<void> {
  await open(page, 'cards/import/');
  await chooseAnkiPackage(page);
  await expect(importSummary(page)).toBeVisible();
}

test('after the app is closed, the new version has every optional and on-demand part, even if its files were split or renamed', async ({
  page,
  host,
}) => {
  await replaceCachedFiles(page, 'quorum-optional', [
    '/content/optional/all-00000000.json',
    '/assets/ring-AAAAAAAA.js',
  ]);
  await replaceCachedFiles(page, 'quorum-on-demand', ['/assets/package-worker-AAAAAAAA.js']);
  await publishUpdate(page, host, nextVersion);
  await page.getByRole('button', { name: 'Update later' }).click();
  expect((await listCachedFiles(page)).join(), 'what the device never had').not.toMatch(/\/formulas-|fallbacks/);
  await host.close();

  await closeAppUntilUpdated(page);
  await expectOptionalPagesToOpen(page);
  await expectRunningBuild(page, nextVersion);
  await expectAnkiPackageToOpen(page);
});

test('an update isn’t offered until its optional files have arrived intact, and then works offline at once', async ({
  page,
  host,
}, testInfo) => {
  const outDir = testInfo.outputPath('damaged');
  cpSync(nextVersion.outDir, outDir, { recursive: true });
  const chunk = readdirSync(join(outDir, 'assets')).find((name) => name.startsWith('hash-ring-'))!;
  writeFileSync(join(outDir, 'assets', chunk), '// cut off halfway');
  await host.replace({ ...nextVersion, outDir });
  expect(await checkForNewVersion(page)).toBe(false);
  await expectOptionalPagesToOpen(page);

  await waitForOptionalFiles(page);
  await publishUpdate(page, host, nextVersion);
  await host.close();
  await updatePrompt(page).click();
  await expectRunningBuild(page, nextVersion);
  await expectOptionalPagesToOpen(page);
});

test('a waiting update also gets the on-demand files that the learner first uses while it waits', async ({
  page,
  host,
}, testInfo) => {
  // An export keeps the previous version's scripts.
  const outDir = testInfo.outputPath('both');
  for (const build of [thisVersion, nextVersion]) cpSync(build.outDir, outDir, { recursive: true });
  await publishUpdate(page, host, { ...nextVersion, outDir });
  await fillNewCard(page, 'A majority?', String.raw`More than $\frac{n}{2}$`);
  await enableMarkdown(page);
  await expect(page.locator('math mfrac')).toBeVisible();
  await saveCard(page);
  const newFiles = readdirSync(join(nextVersion.outDir, 'assets')).filter((name) => /^(formulas|stix)-/.test(name));
  await expect
    .poll(() => listCachedFiles(page))
    .toEqual(expect.arrayContaining(newFiles.map((name) => `/assets/${name}`)));
  await host.close();

  await closeAppUntilUpdated(page);
  await expect((await openOwnCard(page, 'A majority?')).locator('math mfrac')).toBeVisible();
  await expectRunningBuild(page, nextVersion);
});
