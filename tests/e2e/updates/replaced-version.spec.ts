/**
 * A host publishes a new version and deletes the old version's files, some of which the installed app hasn't cached.
 */
import { appendFileSync, cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '#build/hosting/serve.mjs';
import { expect, waitForInstall, open, test as base } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { chooseAnkiPackage } from '../support/optional-files.ts';
import { buttonNamed } from '../support/own-cards.ts';

const test = base.extend<{ host: { readonly url: string; readonly publish: () => void } }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  host: async ({}, use, testInfo) => {
    const root = testInfo.outputPath('host');
    cpSync(thisVersion.outDir, root, { recursive: true });
    const { url, close } = await serve({ root, noStore: true });
    const publish = (): void => {
      for (const name of readdirSync(join(root, 'assets'))) {
        if (name.startsWith('package-worker-')) rmSync(join(root, 'assets', name));
      }
      writeFileSync(join(root, 'version.json'), JSON.stringify({ id: 'newer' }));
      appendFileSync(join(root, 'sw.js'), '\n// A browser takes any change for a new version.');
    };
    await use({ url, publish });
    await close();
  },
});

const PUBLISHED_MESSAGE = 'has been published';

test('importing an Anki package asks the learner to update, and only blames the connection when offline', async ({
  page,
  host,
}) => {
  await open(page, `${host.url}cards/import/`);
  await waitForInstall(page);
  host.publish();
  await page.context().setOffline(true);
  await chooseAnkiPackage(page);
  await expect(page.locator('main')).toContainText('check your connection');
  await page.context().setOffline(false);
  await chooseAnkiPackage(page);
  await expect(page.locator('main')).toContainText(PUBLISHED_MESSAGE);
  await expect(page.locator('main')).not.toContainText('connection');
  await expect(buttonNamed(page, 'Update now')).toBeVisible();
});

test.describe(() => {
  test.use({ serviceWorkers: 'block' });

  test('the QR scanner and a lazily loaded page also ask the learner to update', async ({ page }) => {
    await page.route(/qr-scanner-|content\/optional\//, (route) => route.fulfill({ status: 404 }));
    await page.route('**/version.json', (route) => route.fulfill({ json: { id: 'newer' } }));
    await open(page, 'you/sync/');
    await buttonNamed(page, 'Scan code').tap();
    await expect(page.getByRole('dialog')).toContainText(PUBLISHED_MESSAGE);
    await open(page, 'design/');
    await page.locator('main a[href^="/design/"]').first().dispatchEvent('click');
    await expect(page.locator('main')).toContainText(PUBLISHED_MESSAGE);
  });
});
