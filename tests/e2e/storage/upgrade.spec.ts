/** An older database is upgraded in a worker, because WebKit can't release an upgrade that a frozen page is running. */
import type { Page } from '@playwright/test';
import { databaseVersion } from '#device/storage/database/database-version.ts';
import { shippedSchemas } from '#tests/device/storage/database/shipped-schemas.ts';
import { buildNextEvent } from '#tests/support/histories.ts';
import { expect, open, test } from '../support/app-test.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

const events = [buildNextEvent([], 'phone', { kind: 'conceptKept', concept: 'lease' }, 0)];
const longLog = Array.from({ length: 200 }, (_, index) => ({
  ...events[0]!,
  id: `phone-${index + 1}-n`,
  seq: index + 1,
}));

async function createOldDatabase(page: Page, log = events, { version, create } = shippedSchemas[0]!): Promise<void> {
  await page.goto('version.json');
  await page.evaluate(`new Promise((resolve) => {
    const request = indexedDB.open('quorum', ${version});
    request.onupgradeneeded = () => (${create.toString()})(request.result, ${JSON.stringify(log)});
    request.onsuccess = () => resolve(request.result.close());
  })`);
}

/** Runs in the page, and marks the document if the page itself upgrades the database. */
function watchUpgrades(): void {
  const openDatabase = indexedDB.open.bind(indexedDB);
  indexedDB.open = (name, version) => {
    const request = openDatabase(name, version);
    if (name === 'quorum') {
      request.addEventListener('upgradeneeded', () => document.documentElement.toggleAttribute('data-upgraded', true));
    }
    return request;
  };
}

for (const [title, isWorkerMissing] of [
  ['a worker upgrades an older database, and keeps its events', false],
  ['the page upgrades an older database itself if the worker fails to load', true],
] as const) {
  test(title, async ({ page, context }) => {
    await createOldDatabase(page);
    await page.addInitScript(watchUpgrades);
    if (isWorkerMissing) await context.route('**/upgrade-worker-*.js', (route) => route.abort());
    await open(page, 'you/');
    await expect(page.getByRole('link', { name: 'Course record' })).toBeVisible();
    expect(await dumpDatabase(page)).toMatchObject({ version: databaseVersion, events });
    await expect(page.locator('html[data-upgraded]')).toHaveCount(isWorkerMissing ? 1 : 0);
  });
}

const listSnapshotReasons = (page: Page): Promise<readonly unknown[]> =>
  page.evaluate(async () => {
    const requests = await (await caches.open('quorum-snapshots')).keys();
    return requests.map(({ url }) => new URL(url).searchParams.get('reason'));
  });

for (const [title, schema, reasonsBefore] of [
  ['an upgrade that rewrites the log waits for its automatic copy', shippedSchemas[0]!, ['upgrade']],
  ['any other upgrade takes its automatic copy afterwards', shippedSchemas.at(-1)!, []],
] as const) {
  test(title, async ({ page, context }) => {
    await createOldDatabase(page, longLog, schema);
    let reasonsAtUpgrade: readonly unknown[] | undefined;
    await context.route('**/upgrade-worker-*.js', async (route) => {
      reasonsAtUpgrade = await listSnapshotReasons(page);
      await route.continue();
    });
    await open(page, 'you/');
    await expect(page.getByRole('link', { name: 'Course record' })).toBeVisible();
    expect(reasonsAtUpgrade).toEqual(reasonsBefore);
    await expect.poll(() => listSnapshotReasons(page)).toEqual(['upgrade']);
  });
}

test('a veteran whose localStorage is gone sees the reason for the wait during an upgrade, not the first-visit page', async ({
  page,
  context,
}) => {
  await createOldDatabase(page, longLog);
  // The upgrade can't finish, because its worker never loads.
  await context.route('**/upgrade-worker-*.js', () => {});
  await open(page, '');
  await expect(page.getByRole('progressbar', { name: 'Progress read' })).toBeVisible();
  await expect(page.locator('[data-visitor=unknown]').getByRole('button')).toHaveCount(0);
});
