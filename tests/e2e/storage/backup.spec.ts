/** Lost progress comes back from a copy that the app has made, and progress moves to another device in a file. */
import { open as openFile, readFile, rm } from 'node:fs/promises';
import { waitForAppStart, waitForSnapshot } from '#tests/support/browser.ts';
import { CONCEPT_CARDS_RELEASE } from '#tests/support/other-commits.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { reviewCounter, gradeCard, openReview } from '../support/learner.ts';
import { olderReleasesTag } from '../support/release-tags.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { expireFirstShare, refuseSharing } from '../support/sharing.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';

test('if the storage is cleared during a review, the app notices at once and can put the old and the new answers together', async ({
  page,
  site,
}) => {
  await restoreStudiedWeeks(page, site.url);
  const before = (await dumpDatabase(page)).events;
  await openReview(page);
  await waitForSnapshot(page);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', {
    origin: new URL(site.url).origin,
    storageTypes: 'indexeddb',
  });
  const words = page.locator('main').getByText('This browser’s storage was cleared');
  await expect(words).toBeVisible();
  await gradeCard(page, 'Good');
  await gradeCard(page, 'Good');
  expect((await dumpDatabase(page)).events).toHaveLength(2);
  await page.reload();
  await waitForAppStart(page);
  await expect(words).toBeVisible();

  await page.getByRole('button', { name: `Restore ${before.length} answers and changes` }).click();
  await expect(
    page.locator('main').getByText(`Progress restored (${before.length} answers and changes).`),
  ).toBeVisible();
  expect((await dumpDatabase(page)).events).toHaveLength(before.length + 2);
  await page.reload();
  await waitForAppStart(page);
  await expect(reviewCounter(page)).toBeVisible();
  await expect(words).toBeHidden();
});

test(
  'a release that knows nothing of courses trusts the header of a backup that names one, and restores all of it',
  olderReleasesTag,
  async ({ page, newDevice, site }) => {
    const old = await newDevice(CONCEPT_CARDS_RELEASE);
    await restoreStudiedWeeks(page, site.url);
    await open(page, 'you/settings/');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save a backup' }).click(),
    ]);
    const [header = ''] = (await readFile(await download.path(), 'utf8')).split('\n');
    expect(JSON.parse(header)).toMatchObject({ version: 1, course: 'distributed-systems: Distributed Systems' });

    await open(old, 'you/settings/');
    await old.locator('input[type=file]').setInputFiles(await download.path());
    // The date is only shown if the digest of the header is right.
    await expect(old.getByRole('dialog')).toContainText('This file was saved');
    await old.getByRole('button', { name: 'Restore progress' }).click();
    await expect(old.locator('main').getByText(/^Progress restored/)).toBeVisible();
    expect((await dumpDatabase(old)).events).toEqual((await dumpDatabase(page)).events);
  },
);

test('a screen reader can follow a backup that needs a second tap, above the dialog that asked for it', async ({
  page,
}) => {
  await open(page, 'you/settings/');
  await page.evaluate(expireFirstShare);
  await page.getByRole('button', { name: 'Delete everything…' }).click();
  const save = page.getByRole('button', { name: 'Save a backup first' });
  await save.press('Enter');
  await expectFocusOn(page, /\.jsonl is ready/);
  await page.getByRole('button', { name: 'Share file' }).press('Enter');
  await expect(save).toBeFocused();
  await expectAnnounced(page, 'Saved your progress');
});

test('progress can be sent to another device as a file, and the import there can be undone', async ({
  page,
  newDevice,
  site,
}) => {
  await restoreStudiedWeeks(page, site.url);
  await open(page, 'you/settings/');
  await page.evaluate(refuseSharing);
  await page.getByRole('button', { name: 'Save a backup' }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Send to another device' }).click(),
  ]);
  // The share dialog of a phone accepts text only with this extension.
  expect(download.suggestedFilename()).toBe('quorum-distributed-systems-2026-03-18.txt');
  const sent = (await dumpDatabase(page)).events;

  const there = await newDevice();
  await open(there, 'you/settings/');
  await there.getByRole('radio', { name: 'Dark' }).check();
  await expect.poll(async () => (await dumpDatabase(there)).events.length).toBe(1);
  const own = (await dumpDatabase(there)).events;
  const [chooser] = await Promise.all([
    there.waitForEvent('filechooser'),
    there.getByRole('button', { name: 'Restore a backup' }).press('Enter'),
  ]);
  await chooser.setFiles(await download.path());
  const question = there.getByRole('dialog', { name: 'Restore this backup?' });
  await expect(question).toContainText('Everything on this device is kept');
  await question.getByRole('button', { name: 'Restore progress' }).click();
  await expect(
    there.locator('main').getByText(`Progress restored (${sent.length} answers and changes).`),
  ).toBeVisible();
  // The browser's own file field does not fit our design, so it must stay hidden and never get the focus.
  await expect(there.locator('input[type=file]')).toBeHidden();
  await there.locator('input[type=file]').focus();
  await expect(there.locator('input[type=file]')).not.toBeFocused();
  expect(new Set((await dumpDatabase(there)).events.map(({ id }) => id))).toEqual(
    new Set([...sent, ...own].map(({ id }) => id)),
  );

  await there.getByText('Earlier copies on this device').click();
  await expect(there.getByText('Before a restore · 1 answer or change')).toBeVisible();
  await there.getByRole('button', { name: 'Undo this restore' }).click();
  await expect(there.locator('main').getByText('Restore undone.')).toBeVisible();
  expect((await dumpDatabase(there)).events).toEqual(own);
});

test('an answer that an older app has kept outside the log moves into it when the app starts', async ({ page }) => {
  await open(page, 'learn/');
  await page.evaluate(() => localStorage.setItem('quorum.own-words', '{"slow-or-dead#why":"Silence looks the same."}'));
  await open(page, 'you/');
  await page.waitForFunction(() => localStorage.getItem('quorum.own-words') === null);
  const edits = [{ key: 'slow-or-dead#why', texts: { text: 'Silence looks the same.' } }];
  expect((await dumpDatabase(page)).events).toMatchObject([{ kind: 'textsWritten', of: 'answer', edits }]);
});

test('a large video is refused from its size or its first bytes', async ({ page }) => {
  await open(page, 'you/settings/');
  for (const [bytes, words] of [
    [1e9, 'This file is 1,000 MB, and a Quorum backup can be at most 400 MB.'],
    [3e8, 'This file isn’t a Quorum backup'],
  ] as const) {
    const path = test.info().outputPath(`${bytes}.mp4`);
    // The file is sparse, so it takes no room on the disk.
    const file = await openFile(path, 'w');
    await file.write('\0\0\0 ftypisom');
    await file.truncate(bytes);
    await file.close();
    await page.locator('input[type=file]').first().setInputFiles(path);
    await expect(page.locator('main').getByText(words)).toBeVisible();
    await rm(path);
  }
});
