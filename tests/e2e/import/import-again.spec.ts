/** A phone that still runs the real build of 3c1a735d syncs its cards with an updated laptop. */
import type { Page } from '@playwright/test';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { syncBothDevices, joinSync } from '../support/syncing.ts';
import { olderReleasesTag } from '../support/release-tags.ts';

/** A release in which an import overwrote the learner's edits. */
const OLD_RELEASE = '3c1a735d';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const importSummary = (page: Page) => page.locator('main').getByText(/^Found/);
const chooseUpdateCards = (page: Page) => page.getByRole('radio', { name: 'Yes, update those cards' }).check();

const buildSheet = (version: number) =>
  [
    '#separator:tab\n#html:true',
    'Lease?\tA lock',
    'WAL?\tA log',
    `Shard?\tSlice ${version}`,
    `Term?\tEpoch ${version}`,
    'A bucket is {{c1::AWS:<!-- -->:S3:<!-- -->:Bucket}}\t',
  ].join('\n');

async function previewRows(page: Page, rows: string): Promise<void> {
  await open(page, 'cards/import/');
  // In the old release, this field isn't collapsed.
  if (!(await page.getByLabel('paste rows').isVisible())) await page.getByText('Paste text instead').click();
  await page.getByLabel('paste rows').fill(rows);
  await buttonNamed(page, /^Preview (the )?rows$/).tap();
}

async function applyImport(page: Page, buttonName: string): Promise<void> {
  await buttonNamed(page, buttonName).tap();
  await buttonNamed(page, /^Undo (the )?import$/).waitFor();
}

async function openCard(page: Page, question: string) {
  await open(page, 'cards/?from=mine');
  await page.getByRole('list', { name: 'Cards' }).getByRole('button', { name: question }).tap();
  return page.getByRole('dialog', { name: 'Your card', exact: true });
}

async function editAnswer(page: Page, question: string, answer: string): Promise<void> {
  await openCard(page, question);
  await buttonNamed(page, 'Edit').tap();
  await page.getByRole('textbox', { name: 'Answer' }).fill(answer);
  await buttonNamed(page, 'Save').tap();
  await page
    .getByText(/Changes saved\.|Your changes are saved\./)
    .first()
    .waitFor();
}

test(
  'an import merges with what 3c1a735d has imported, edited and deleted',
  olderReleasesTag,
  async ({ page, newDevice, code }) => {
    const oldPhone = await newDevice(OLD_RELEASE);
    await oldPhone.clock.setFixedTime(firstMorning);

    await test.step('the old phone imports a sheet, edits one card and deletes another', async () => {
      await previewRows(oldPhone, buildSheet(1));
      await applyImport(oldPhone, 'Import 5 cards');
      await editAnswer(oldPhone, 'Lease?', 'My lock');
      await openCard(oldPhone, 'WAL?');
      await buttonNamed(oldPhone, 'Delete').tap();
      await oldPhone.getByText('Deleted 1 card.').first().waitFor();
      for (const device of [oldPhone, page]) await joinSync(device, code);
      await syncBothDevices(oldPhone, page);
    });

    await test.step('importing the same sheet on the laptop only fixes the cloze card, and the fix syncs to the phone', async () => {
      await previewRows(page, buildSheet(1));
      await chooseUpdateCards(page);
      await expect(importSummary(page)).toHaveText(
        'Found 5 cards: 1 changed, 2 unchanged, 1 edited by you and 1 deleted by you.',
      );
      await applyImport(page, 'Import 1 card');
      await syncBothDevices(page, oldPhone);
      await expect(await openCard(oldPhone, 'A bucket is […]')).toContainText('AWS::S3::Bucket');
      await expect(await openCard(oldPhone, 'Lease?')).toContainText('My lock');
      await expect(oldPhone.getByText('Which version do you want to keep?')).toBeHidden();
    });

    await test.step('after a repeated import and an edit on the phone, the laptop asks only about the edit', async () => {
      await previewRows(oldPhone, buildSheet(2));
      await applyImport(oldPhone, 'Import 5 cards');
      await editAnswer(oldPhone, 'Term?', 'My epoch');
      await syncBothDevices(oldPhone, page);
      await previewRows(page, buildSheet(3));
      await chooseUpdateCards(page);
      await expect(importSummary(page)).toHaveText(
        'Found 5 cards: 2 changed, 2 unchanged and 1 changed both here and in the file.',
      );
      await expect(page.getByRole('group', { name: 'Term?' }).getByRole('radio', { name: /My epoch/ })).toBeChecked();
      expect(await findHorizontalOverflow(page)).toEqual([]);
      await applyImport(page, 'Import 2 cards');
      await syncBothDevices(page, oldPhone);
      await expect(await openCard(oldPhone, 'Shard?')).toContainText('Slice 3');
      await expect(await openCard(oldPhone, 'Term?')).toContainText('My epoch');
    });
  },
);
