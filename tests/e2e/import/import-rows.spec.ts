/** Each import becomes a deck, which can be reviewed, updated and removed from its page. */
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { gradeCard } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const importSummary = (page: Page) => page.locator('main').getByText(/^Found/);
const importedDeckLinks = (page: Page) =>
  page.getByRole('group', { name: 'Decks' }).getByRole('link', { name: /Imported/ });
const cardRows = (page: Page) => page.getByRole('list', { name: 'Cards' }).getByRole('listitem');

/** The first question uses `lockWord`, so that a test can import it with a typo and then fix it. */
const buildLocksFile = (lockWord: string) =>
  `# Ops\n## Why does a ${lockWord} need a token?\nAn old holder may still write.\n## What is a lease?\nA lock that ends.`;

async function chooseImportFile(page: Page, name: string, text: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await importSummary(page).waitFor();
}

async function applyImport(page: Page): Promise<void> {
  await buttonNamed(page, /^Import \d|^Update$/).tap();
  await buttonNamed(page, /^Undo (the )?(import|update)$/).waitFor();
}

async function importFile(page: Page, name: string, text: string): Promise<void> {
  await open(page, 'cards/import/');
  await chooseImportFile(page, name, text);
  await applyImport(page);
}

test('a deck is reviewed, updated with a reworded card that keeps its schedule, and removed', async ({ page }) => {
  await importFile(page, 'locks.md', buildLocksFile('lok'));
  await page.getByRole('link', { name: 'See your cards' }).tap();
  await expect(page.getByRole('list', { name: 'Counts' }).getByRole('listitem')).toHaveText([
    '2 today',
    '0 started',
    '2 cards',
  ]);
  await expect(page).toHaveTitle('Ops · Quorum');
  await page.getByRole('link', { name: 'Review 2 cards' }).tap();
  await expect(page.locator('main')).toContainText('Why does a lok');
  await gradeCard(page, 'Good');

  await open(page, 'cards/');
  await importedDeckLinks(page).tap();
  await expect(page.getByRole('heading', { level: 1, name: 'Ops' })).toBeFocused();
  await page.getByRole('link', { name: /^Update from a file locks.md/ }).tap();
  await chooseImportFile(page, 'locks-2.md', buildLocksFile('lock'));
  await expect(importSummary(page)).toHaveText('Found 2 cards: 1 changed and 1 unchanged.');
  await expect(page.getByText('This updates your deck “Ops”.')).toBeVisible();
  await expect(page.getByRole('list', { name: 'Reworded cards' }).locator('mark')).toHaveText(['lok', 'lock']);
  expect(await findHorizontalOverflow(page)).toEqual([]);
  await page.getByLabel('This is the same card').uncheck();
  await expect(importSummary(page)).toHaveText('Found 2 cards: 1 new and 1 unchanged.');
  await page.getByLabel('This is the same card').check();
  await applyImport(page);

  await page.getByRole('link', { name: 'See your cards' }).tap();
  await expect(cardRows(page)).toHaveCount(2);
  await expect(cardRows(page).filter({ hasText: 'Why does a lock' })).toContainText(/tomorrow|in \d/i);
  await buttonNamed(page, 'Deck options').tap();
  await buttonNamed(page, 'Remove deck').tap();
  await expect(page.getByRole('dialog')).toContainText(/deletes 2 cards.*reviewed 1.*edited none/);
  await page.getByRole('dialog').getByRole('button', { name: 'Remove', exact: true }).tap();
  await expect(page.getByText('Removed “Ops” and 2 cards.')).toBeFocused();
  await expect(importedDeckLinks(page)).toHaveCount(0);
  await buttonNamed(page, 'Undo').tap();
  await expect(importedDeckLinks(page)).toContainText(['Ops Imported · 2 cards']);
});
