/** A phone still runs the real build of 3c1a735d, and shares its cards with an updated laptop through sync. */
import type { Page } from '@playwright/test';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { syncBothDevices, joinSync } from '../support/syncing.ts';
import { olderReleasesTag } from '../support/release-tags.ts';

/** The release whose import overwrote the learner's edits. */
const RELEASE = '3c1a735d';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const result = (page: Page) => page.locator('main').getByText(/^Found/);
const sayNewer = (page: Page) => page.getByRole('radio', { name: 'Yes, update those cards' }).check();

const sheet = (version: number) =>
  [
    '#separator:tab\n#html:true',
    'Lease?\tA lock',
    'WAL?\tA log',
    `Shard?\tSlice ${version}`,
    `Term?\tEpoch ${version}`,
    'A bucket is {{c1::AWS:<!-- -->:S3:<!-- -->:Bucket}}\t',
  ].join('\n');

async function preview(page: Page, rows: string): Promise<void> {
  await open(page, 'cards/import/');
  // That release does not fold the field.
  if (!(await page.getByLabel('paste rows').isVisible())) await page.getByText('Paste text instead').click();
  await page.getByLabel('paste rows').fill(rows);
  await buttonNamed(page, /^Preview (the )?rows$/).tap();
}

async function apply(page: Page, name: string): Promise<void> {
  await buttonNamed(page, name).tap();
  await buttonNamed(page, /^Undo (the )?import$/).waitFor();
}

async function openCard(page: Page, question: string) {
  await open(page, 'cards/?from=mine');
  await page.getByRole('list', { name: 'Cards' }).getByRole('button', { name: question }).tap();
  return page.getByRole('dialog', { name: 'Your card', exact: true });
}

async function edit(page: Page, question: string, answer: string): Promise<void> {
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
    const old = await newDevice(RELEASE);
    await old.clock.setFixedTime(firstMorning);

    await test.step('the old phone imports a sheet, edits one card and deletes another', async () => {
      await preview(old, sheet(1));
      await apply(old, 'Import 5 cards');
      await edit(old, 'Lease?', 'My lock');
      await openCard(old, 'WAL?');
      await buttonNamed(old, 'Delete').tap();
      await old.getByText('Deleted 1 card.').first().waitFor();
      for (const device of [old, page]) await joinSync(device, code);
      await syncBothDevices(old, page);
    });

    await test.step('the same sheet on the laptop only repairs the gap, which the phone then shows too', async () => {
      await preview(page, sheet(1));
      await sayNewer(page);
      await expect(result(page)).toHaveText(
        'Found 5 cards: 1 changed, 2 unchanged, 1 edited by you and 1 deleted by you.',
      );
      await apply(page, 'Import 1 card');
      await syncBothDevices(page, old);
      await expect(await openCard(old, 'A bucket is […]')).toContainText('AWS::S3::Bucket');
      await expect(await openCard(old, 'Lease?')).toContainText('My lock');
      await expect(old.getByText('Which version do you want to keep?')).toBeHidden();
    });

    await test.step('after a repeated import and an edit on the phone, the laptop asks only about the edit', async () => {
      await preview(old, sheet(2));
      await apply(old, 'Import 5 cards');
      await edit(old, 'Term?', 'My epoch');
      await syncBothDevices(old, page);
      await preview(page, sheet(3));
      await sayNewer(page);
      await expect(result(page)).toHaveText(
        'Found 5 cards: 2 changed, 2 unchanged and 1 changed both here and in the file.',
      );
      await expect(page.getByRole('group', { name: 'Term?' }).getByRole('radio', { name: /My epoch/ })).toBeChecked();
      expect(await findHorizontalOverflow(page)).toEqual([]);
      await apply(page, 'Import 2 cards');
      await syncBothDevices(page, old);
      await expect(await openCard(old, 'Shard?')).toContainText('Slice 3');
      await expect(await openCard(old, 'Term?')).toContainText('My epoch');
    });
  },
);
