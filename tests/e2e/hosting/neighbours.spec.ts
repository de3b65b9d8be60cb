/** A host with three projects: Quorum at the root, a second Quorum in a folder, and an unrelated project. */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '#build/hosting/serve.mjs';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { readStartScriptUrl, thisVersion, thisVersionInSubfolder } from '../support/builds.ts';
import { releaseServiceWorker } from '#tests/e2e/support/hold-service-worker.ts';

test('Quorum doesn’t affect other projects on the same host, and two deployments of Quorum have separate logs', async ({
  page,
}, testInfo) => {
  const root = testInfo.outputPath('host');
  cpSync(thisVersion.outDir, root, { recursive: true });
  cpSync(thisVersionInSubfolder.outDir, join(root, 'quorum'), { recursive: true });
  mkdirSync(join(root, 'other-project'));
  writeFileSync(join(root, 'other-project/index.html'), '<!doctype html><title>Other</title><h1>Another project</h1>');
  const host = await serve({ root, noStore: true });
  try {
    await open(page, host.url);
    await waitForInstall(page);
    await page.goto(`${host.url}other-project/`);
    await expect(page.getByRole('heading', { name: 'Another project' })).toBeVisible();

    await open(page, `${host.url}quorum/you/settings/`);
    await expect(page.getByText('Saved answers and changes')).toBeAttached();
    const listDatabaseNames = () => page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
    await expect
      .poll(async () => new Set(await listDatabaseNames()))
      .toEqual(new Set(['quorum', 'quorum/quorum/', 'quorum-images/quorum/']));

    await page.context().setOffline(true);
    await open(page, `${host.url}learn/no-such-module/`);
    await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible();
  } finally {
    await host.close();
  }
});

test('a first visit that has to repair itself doesn’t touch the parent site’s service worker', async ({
  page,
}, testInfo) => {
  const root = testInfo.outputPath('host');
  cpSync(thisVersionInSubfolder.outDir, join(root, 'quorum'), { recursive: true });
  rmSync(join(root, readStartScriptUrl(thisVersionInSubfolder)));
  writeFileSync(join(root, 'index.html'), '<!doctype html><title>Other</title><h1>Another project</h1>');
  writeFileSync(join(root, 'other.js'), '');
  const host = await serve({ root, noStore: true });
  try {
    await page.goto(host.url);
    await releaseServiceWorker(page);
    await page.evaluate(() => navigator.serviceWorker.register('/other.js').then(() => {}));
    await page.goto(`${host.url}quorum/`);
    await expect(page.getByRole('alert')).toContainText('Quorum still can’t start');
    const scopes = await page.evaluate(async () =>
      (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
    );
    expect(scopes).toEqual([host.url]);
  } finally {
    await host.close();
  }
});
