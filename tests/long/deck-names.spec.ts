/** A laptop names a deck, and syncs with a phone whose release doesn't know deck names. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { restoreBackup } from '#tests/support/browser.ts';
import { isGitHistoryMissing } from '#tests/support/other-commits.ts';
import { expect, firstMorning, open } from '../e2e/support/app-test.ts';
import { decksRelease, thisVersion } from '../e2e/support/builds.ts';
import { test } from '../e2e/support/devices-test.ts';
import { findHorizontalOverflow } from '../e2e/support/overflow.ts';
import { buttonNamed } from '../e2e/support/own-cards.ts';
import { olderReleasesTag } from '../e2e/support/release-tags.ts';
import { type ReplaceableSite, serveReplaceable } from '../e2e/support/replaceable-site.ts';
import { syncBothDevices, joinSync } from '../e2e/support/syncing.ts';

let phoneSite: ReplaceableSite;
test.skip(isGitHistoryMissing(decksRelease.id), 'The history does not have the release.');
test.use({
  viewport: { width: 360, height: 740 },
  serviceWorkers: 'block',
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  baseURL: async ({}, use) => {
    phoneSite = await serveReplaceable(decksRelease);
    await use(phoneSite.url);
    await phoneSite.close();
  },
});

async function chooseFile(page: Page, rows: string): Promise<void> {
  await open(page, 'cards/import/');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name: 'flashcards.csv', mimeType: 'text/plain', buffer: Buffer.from(rows) });
}

async function importOneCard(page: Page): Promise<void> {
  await buttonNamed(page, 'Import 1 card').tap();
  await page.getByRole('link', { name: 'See your cards' }).tap();
}

async function expectDeck(page: Page, words: string): Promise<void> {
  await open(page, 'cards/');
  const decks = page.getByRole('group', { name: 'Decks' }).getByRole('link', { name: /Imported/ });
  await expect(decks).toHaveCount(1);
  await expect(decks).toContainText(words);
}

async function rename(page: Page, name: string): Promise<void> {
  for (const step of ['Deck options', 'Rename deck']) await buttonNamed(page, step).tap();
  await expect(page.getByLabel('Deck name')).toBeFocused();
  await page.keyboard.insertText(name);
  await page.keyboard.press('Enter');
  await expect(page.getByText(`The deck is now called “${name}”.`)).toBeFocused();
  await expect(page).toHaveTitle(`${name} · Quorum`);
  expect(await findHorizontalOverflow(page)).toEqual([]);
}

test(
  'a deck’s name survives 1.5.0, which shows it once it is updated',
  olderReleasesTag,
  async ({ page: phone, newDevice, code }) => {
    const laptop = await newDevice();
    await laptop.clock.setFixedTime(firstMorning);
    const named = 'On call Imported · 2 cards';

    await test.step('the laptop names the deck as it imports it, and renames it', async () => {
      await chooseFile(laptop, 'Lease?,A lock');
      await laptop.getByLabel('Deck name').fill('Locks');
      await importOneCard(laptop);
      await expect(laptop).toHaveTitle('Locks · Quorum');
      for (const name of ['W'.repeat(80), 'On call']) await rename(laptop, name);
    });

    await test.step('the phone shows the file’s name, and updates the deck from a newer file', async () => {
      for (const device of [laptop, phone]) await joinSync(device, code);
      await expectDeck(phone, 'Flashcards Imported · 1 card');
      await chooseFile(phone, 'Lease?,A lock\nWAL?,A log');
      await importOneCard(phone);
      await syncBothDevices(phone, laptop);
      await expectDeck(laptop, named);
    });

    await test.step('the phone’s backup has the name', async () => {
      await open(phone, 'you/settings/');
      const [file] = await Promise.all([
        phone.waitForEvent('download'),
        buttonNamed(phone, /^Save (a )?backup$/).click(),
      ]);
      const tablet = await newDevice();
      await restoreBackup(tablet, '', readFileSync(await file.path(), 'utf8'));
      await expectDeck(tablet, named);
    });

    await test.step('the updated phone finds the name in its own log, and can replace it', async () => {
      await phoneSite.replace(thisVersion);
      await expectDeck(phone, named);
      await phone.getByRole('link', { name: /^On call/ }).tap();
      await rename(phone, 'Storage');
      await syncBothDevices(phone, laptop);
      await expectDeck(laptop, 'Storage Imported');
    });
  },
);
