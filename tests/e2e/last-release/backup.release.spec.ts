import { readFile } from 'node:fs/promises';
import { expect, open } from '../support/app-test.ts';
import { lastRelease } from '../support/builds.ts';
import { test } from '../support/devices-test.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';

test('the last release trusts this version’s backup header, and restores the whole backup', async ({
  page,
  newDevice,
  site,
}) => {
  const oldDevice = await newDevice(lastRelease);
  await restoreStudiedWeeks(page, site.url);
  await open(page, 'you/settings/');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save a backup' }).click(),
  ]);
  const [header = ''] = (await readFile(await download.path(), 'utf8')).split('\n');
  expect(JSON.parse(header)).toMatchObject({ version: 1, course: 'distributed-systems: Distributed Systems' });

  await open(oldDevice, 'you/settings/');
  await oldDevice.locator('input[type=file]').setInputFiles(await download.path());
  // The date is only shown if the header's digest is correct.
  await expect(oldDevice.getByRole('dialog')).toContainText('This file was saved');
  await oldDevice.getByRole('button', { name: 'Restore progress' }).click();
  await expect(oldDevice.locator('main').getByText(/^Progress restored/)).toBeVisible();
  expect((await dumpDatabase(oldDevice)).events).toEqual((await dumpDatabase(page)).events);
});
