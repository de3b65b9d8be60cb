/** A laptop names a deck, and syncs with a phone whose release doesn't support deck names. */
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

async function chooseCsvFile(page: Page, rows: string): Promise<void> {
  await open(page, 'cards/import/');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name: 'flashcards.csv', mimeType: 'text/plain', buffer: Buffer.from(rows) });
}

async function importOneCard(page: Page): Promise<void> {
  await buttonNamed(page, 'Import 1 card').tap();
  await page.getByRole('link', { name: 'See your cards' }).tap();
}

async function expectDeck(page: Page, text: string): Promise<void> {
  await open(page, 'cards/');
  const deckLinks = page.getByRole('group', { name: 'Decks' }).getByRole('link', { name: /Imported/ });
  await expect(deckLinks).toHaveCount(1);
  await expect(deckLinks).toContainText(text);
}

async function renameDeck(page: Page, name: string): Promise<void> {
  for (const buttonName of ['Deck options', 'Rename deck']) await buttonNamed(page, buttonName).tap();
  await expect(page.getByLabel('Deck name')).toBeFocused();
  await page.keyboard.insertText(name);
  await page.keyboard.press('Enter');
  await expect(page.getByText(`The deck is now called “${name}”.`)).toBeFocused();
  await expect(page).toHaveTitle(`${name} · Quorum`);
  expect(await findHorizontalOverflow(page)).toEqual([]);
}

test(
  'a deck’s name survives syncing with 1.5.0, and appears on that device once it’s updated',
  olderReleasesTag,
  async ({ page: phone, newDevice, code }) => {
    const laptop = await newDevice();
    await laptop.clock.setFixedTime(firstMorning);
    const renamedDeckText = 'On call Imported · 2 cards';

    await test.step('the laptop names the deck as it imports it, and renames it', async () => {
      await chooseCsvFile(laptop, 'Lease?,A lock');
      await laptop.getByLabel('Deck name').fill('Locks');
      await importOneCard(laptop);
      await expect(laptop).toHaveTitle('Locks · Quorum');
      for (const name of ['W'.repeat(80), 'On call']) await renameDeck(laptop, name);
    });

    await test.step('the phone shows the file’s name, and updates the deck from a newer file', async () => {
      for (const device of [laptop, phone]) await joinSync(device, code);
      await expectDeck(phone, 'Flashcards Imported · 1 card');
      await chooseCsvFile(phone, 'Lease?,A lock\nWAL?,A log');
      await importOneCard(phone);
      await syncBothDevices(phone, laptop);
      await expectDeck(laptop, renamedDeckText);
    });

    await test.step('the phone’s backup contains the name', async () => {
      await open(phone, 'you/settings/');
      const [download] = await Promise.all([
        phone.waitForEvent('download'),
        buttonNamed(phone, /^Save (a )?backup$/).click(),
      ]);
      const tablet = await newDevice();
      await restoreBackup(tablet, '', readFileSync(await download.path(), 'utf8'));
      await expectDeck(tablet, renamedDeckText);
    });

    await test.step('the updated phone finds the name in its own log, and can change it', async () => {
      await phoneSite.replace(thisVersion);
      await expectDeck(phone, renamedDeckText);
      await phone.getByRole('link', { name: /^On call/ }).tap();
      await renameDeck(phone, 'Storage');
      await syncBothDevices(phone, laptop);
      await expectDeck(laptop, 'Storage Imported');
    });
  },
);
