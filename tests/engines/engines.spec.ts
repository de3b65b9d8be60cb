/** Tests updates, migrations and backups in every browser engine. */
import { writeFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import type { LogEvent } from '#study/progress/log/event.ts';
import { shippedSchemas } from '#tests/device/storage/database/shipped-schemas.ts';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import {
  createHalfDeployedSite,
  lastRelease,
  nextVersion,
  readStartScriptUrl,
  thisVersion,
} from '../e2e/support/builds.ts';
import { getStudiedBackup } from '../e2e/support/studied-weeks.ts';
import { test } from './engine-test.ts';
import { applyUpdate, gradeCard, readStoredLog, restoreBackup, saveBackup, isInstalled } from './learner.ts';
import type { ScreenDriver } from './screen-driver.ts';

/** Restores three weeks of study, after which some cards are due. Returns the number of events in the log. */
async function restoreStudiedWeeks(screen: ScreenDriver, url: string): Promise<number> {
  const backup = await getStudiedBackup();
  const file = test.info().outputPath('studied.jsonl');
  await writeFile(file, backup);
  // A backup has a header line, followed by one line per event.
  const eventCount = backup.trimEnd().split('\n').length - 1;
  await restoreBackup(screen, url, file, eventCount);
  return eventCount;
}

for (const [name, installedVersion, newVersion] of [
  ['this version', thisVersion, nextVersion],
  ['the last release', lastRelease, thisVersion],
] as const) {
  test(`one tap updates ${name}, which keeps the whole log and then works offline`, async ({ site, newDevice }) => {
    test.skip(installedVersion === lastRelease && isLastReleaseMissing(), 'The history lacks the last release.');
    await site.replace(installedVersion);
    const { screen } = await newDevice();
    await restoreStudiedWeeks(screen, site.url);
    await expect.poll(() => isInstalled(screen)).toBe(true);
    const logBefore = await readStoredLog(screen);
    const readRunningScriptUrl = () =>
      screen.evaluate(`document.querySelector('link[data-late]')?.getAttribute('href')`);
    await site.replace(newVersion);
    await screen.open(site.url);
    expect(await readRunningScriptUrl()).toBe(readStartScriptUrl(installedVersion));
    await applyUpdate(screen);
    // Retry, because `evaluate` throws while the page is reloading.
    await expect(async () => expect(await readRunningScriptUrl()).toBe(readStartScriptUrl(newVersion))).toPass();
    // Today offers the review after the upgrade. Leaving sooner can hit a WebKit race (docs/internals/storage.md).
    await screen.waitFor('link', /^(Review|Just five)/);
    expect(await readStoredLog(screen)).toEqual(logBefore);

    await site.close();
    await screen.open(`${site.url}review/`);
    await gradeCard(screen);
    expect(await readStoredLog(screen)).toHaveLength(logBefore.length + 1);
  });
}

test('the app migrates the complete log from every earlier release’s database', async ({ site, newDevice }) => {
  const { screen } = await newDevice();
  const [, ...lines] = (await getStudiedBackup()).trimEnd().split('\n');
  const events = lines.map((line) => JSON.parse(line) as LogEvent);
  for (const { version, create } of shippedSchemas) {
    await screen.openFile(`${site.url}icons/icon-192.png`);
    await screen.evaluate(`new Promise((resolve, reject) => {
      localStorage.clear();
      indexedDB.deleteDatabase('quorum');
      const opening = indexedDB.open('quorum', ${version});
      const schema = { create: ${create.toString()} };
      opening.onupgradeneeded = () => schema.create(opening.result, ${JSON.stringify(events)});
      opening.onerror = () => reject(opening.error);
      opening.onsuccess = () => {
        opening.result.close();
        resolve(true);
      };
    })`);
    await screen.open(`${site.url}review/`);
    await gradeCard(screen);
    const ids = new Set((await readStoredLog(screen)).map(({ id }) => id));
    expect(events.filter(({ id }) => !ids.has(id))).toEqual([]);
    expect(ids.size).toBe(events.length + 1);
  }
});

test('a new version fetched in the middle of a deployment is rejected, because its hashes don’t match', async ({
  site,
  newDevice,
}) => {
  const { screen } = await newDevice();
  await screen.open(site.url);
  await expect.poll(() => isInstalled(screen)).toBe(true);
  await site.replace(createHalfDeployedSite(test.info().outputPath('half')));
  await screen.evaluate(`navigator.serviceWorker.ready.then((registration) => registration.update()).then(() => true)`);
  // The service worker records which file had the wrong hash.
  const readRefusedFileUrl = () =>
    screen.evaluate(`caches.match('/refused-file').then((note) => note?.json()).then((note) => note?.url ?? '')`);
  await expect.poll(readRefusedFileUrl).toBe(`${site.url}index.html`);
  expect(await screen.evaluate(`navigator.serviceWorker.ready.then(({ waiting }) => waiting === null)`)).toBe(true);
});

test('a backup that was saved on one device restores everything on another', async ({ site, newDevice }) => {
  const phone = await newDevice();
  const eventCount = await restoreStudiedWeeks(phone.screen, site.url);
  await saveBackup(phone.screen);
  const file = await phone.waitForDownload();

  const laptop = await newDevice();
  await restoreBackup(laptop.screen, site.url, file, eventCount);
  expect(await readStoredLog(laptop.screen)).toEqual(await readStoredLog(phone.screen));
});
