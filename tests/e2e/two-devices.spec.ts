/** Two devices change the same design review and exchange backups, and somebody picks a video instead of a backup. */
import { open as openFile, rm } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, open, test } from './support/app-test.ts';

const answer = (page: Page, number: number) => page.getByRole('textbox', { name: new RegExp(`^${number}\\.`) });

async function write(page: Page, number: number, text: string): Promise<void> {
  await answer(page, number).fill(text);
  await answer(page, number).blur();
  await expect(page.getByText('saved on this device')).toBeVisible();
}

async function openReview(page: Page): Promise<void> {
  await open(page, 'questions/review/');
  await page.getByRole('button', { name: /^Parcel lockers/ }).click();
}

async function carryBackup(from: Page, to: Page): Promise<void> {
  await open(from, 'you/settings/');
  const [download] = await Promise.all([
    from.waitForEvent('download'),
    from.getByRole('button', { name: 'Save a backup' }).click(),
  ]);
  await open(to, 'you/settings/');
  await to
    .locator('input[type=file]')
    .first()
    .setInputFiles(await download.path());
  await to.getByRole('button', { name: 'Restore progress' }).click();
  await expect(to.locator('main').getByText(/^Progress restored/)).toBeVisible();
}

test('edits of different answers both survive an exchange of backups, and edits of one answer wait for a choice', async ({
  page: phone,
  browser,
  site,
}) => {
  const context = await browser.newContext({ baseURL: site.url });
  try {
    const laptop = await context.newPage();
    await open(phone, 'questions/review/');
    await phone.getByRole('textbox', { name: /Which system/ }).fill('Parcel lockers');
    await write(phone, 1, 'We retry.');
    await carryBackup(phone, laptop);

    await openReview(laptop);
    await write(laptop, 4, 'Only on the laptop.');
    await write(laptop, 1, 'We retry with a key.');
    await openReview(phone);
    await write(phone, 6, 'Only on the phone.');
    await write(phone, 1, 'We retry three times.');
    await carryBackup(laptop, phone);
    await expect(phone.getByText('1 text with versions to choose from')).toBeVisible();

    await openReview(phone);
    const versions = phone.getByRole('group', { name: 'Versions of Answer 1' });
    await expect(versions).toContainText('We retry three times.');
    await expect(versions).toContainText('We retry with a key.');
    await versions.getByRole('button', { name: 'Keep both' }).click();
    await expect(versions).toBeHidden();
    await carryBackup(phone, laptop);

    await openReview(laptop);
    await expect(answer(laptop, 1)).toHaveValue(/^(?=.*with a key)(?=.*three times)/s);
    await expect(answer(laptop, 4)).toHaveValue('Only on the laptop.');
    await expect(answer(laptop, 6)).toHaveValue('Only on the phone.');
    await expect(laptop.getByRole('group', { name: /^Versions/ })).toBeHidden();
  } finally {
    await context.close();
  }
});

test('a large video is refused from its size or its first bytes', async ({ page }) => {
  await open(page, 'you/settings/');
  for (const [bytes, words] of [
    [1e9, 'This file has 1,000 MB, and a Quorum backup has at most 400 MB.'],
    [3e8, 'This file is not a Quorum backup'],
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
