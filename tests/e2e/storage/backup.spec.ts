/**
 * Lost progress is restored from a snapshot that the app made, and progress moves to another device in a backup file.
 */
import { waitForAppStart, waitForSnapshot } from '#tests/support/browser.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { reviewCounter, gradeCard, openReview } from '../support/learner.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { expireFirstShare, refuseSharing } from '../support/sharing.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';

test('if storage is cleared during a review, the app notices immediately and can merge the old and new answers', async ({
  page,
  site,
}) => {
  await restoreStudiedWeeks(page, site.url);
  const eventsBefore = (await dumpDatabase(page)).events;
  await openReview(page);
  await waitForSnapshot(page);
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Storage.clearDataForOrigin', {
    origin: new URL(site.url).origin,
    storageTypes: 'indexeddb',
  });
  const clearedNotice = page.locator('main').getByText('This browser’s storage was cleared');
  await expect(clearedNotice).toBeVisible();
  await gradeCard(page, 'Good');
  await gradeCard(page, 'Good');
  expect((await dumpDatabase(page)).events).toHaveLength(2);
  await page.reload();
  await waitForAppStart(page);
  await expect(clearedNotice).toBeVisible();

  await page.getByRole('button', { name: `Restore ${eventsBefore.length} answers and changes` }).click();
  await expect(
    page.locator('main').getByText(`Progress restored (${eventsBefore.length} answers and changes).`),
  ).toBeVisible();
  expect((await dumpDatabase(page)).events).toHaveLength(eventsBefore.length + 2);
  await page.reload();
  await waitForAppStart(page);
  await expect(reviewCounter(page)).toBeVisible();
  await expect(clearedNotice).toBeHidden();
});

test('a screen reader can follow a backup that needs a second tap, on top of the dialog that started it', async ({
  page,
}) => {
  await open(page, 'you/settings/');
  await page.evaluate(expireFirstShare);
  await page.getByRole('button', { name: 'Delete everything…' }).click();
  const saveButton = page.getByRole('button', { name: 'Save a backup first' });
  await saveButton.press('Enter');
  await expectFocusOn(page, /\.jsonl is ready/);
  await page.getByRole('button', { name: 'Share file' }).press('Enter');
  await expect(saveButton).toBeFocused();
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
  // A phone's share sheet only accepts text files with this extension.
  expect(download.suggestedFilename()).toBe('quorum-distributed-systems-2026-03-18.txt');
  const sentEvents = (await dumpDatabase(page)).events;

  const otherDevice = await newDevice();
  await open(otherDevice, 'you/settings/');
  await otherDevice.getByRole('radio', { name: 'Dark' }).check();
  await expect.poll(async () => (await dumpDatabase(otherDevice)).events.length).toBe(1);
  const localEvents = (await dumpDatabase(otherDevice)).events;
  const [chooser] = await Promise.all([
    otherDevice.waitForEvent('filechooser'),
    otherDevice.getByRole('button', { name: 'Restore a backup' }).press('Enter'),
  ]);
  await chooser.setFiles(await download.path());
  const confirmDialog = otherDevice.getByRole('dialog', { name: 'Restore this backup?' });
  await expect(confirmDialog).toContainText('Everything on this device is kept');
  await confirmDialog.getByRole('button', { name: 'Restore progress' }).click();
  await expect(
    otherDevice.locator('main').getByText(`Progress restored (${sentEvents.length} answers and changes).`),
  ).toBeVisible();
  // The browser's native file input doesn't fit our design, so it must stay hidden and never get the focus.
  await expect(otherDevice.locator('input[type=file]')).toBeHidden();
  await otherDevice.locator('input[type=file]').focus();
  await expect(otherDevice.locator('input[type=file]')).not.toBeFocused();
  expect(new Set((await dumpDatabase(otherDevice)).events.map(({ id }) => id))).toEqual(
    new Set([...sentEvents, ...localEvents].map(({ id }) => id)),
  );

  await otherDevice.getByText('Earlier copies on this device').click();
  await expect(otherDevice.getByText('Before a restore · 1 answer or change')).toBeVisible();
  await otherDevice.getByRole('button', { name: 'Undo this restore' }).click();
  await expect(otherDevice.locator('main').getByText('Restore undone.')).toBeVisible();
  expect((await dumpDatabase(otherDevice)).events).toEqual(localEvents);
});

test('an answer that an older version stored outside the log is migrated into the log when the app starts', async ({
  page,
}) => {
  await open(page, 'learn/');
  await page.evaluate(() => localStorage.setItem('quorum.own-words', '{"slow-or-dead#why":"Silence looks the same."}'));
  await open(page, 'you/');
  await page.waitForFunction(() => localStorage.getItem('quorum.own-words') === null);
  const edits = [{ key: 'slow-or-dead#why', texts: { text: 'Silence looks the same.' } }];
  expect((await dumpDatabase(page)).events).toMatchObject([{ kind: 'textsWritten', of: 'answer', edits }]);
});
