/** A learner imports their team's spreadsheet and reviews it the next day, offline on a small phone. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, waitForInstall, morningAfter, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { gradeCard, currentReviewCard } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 } });

const statusMessage = (page: Page) => page.locator('main p:focus');
const listItems = (page: Page, listName: string) => page.getByRole('list', { name: listName }).getByRole('listitem');

async function chooseImportFile(page: Page, name: string, buffer: Buffer): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer });
}

/** Builds a CSV file as German Excel saves it: with semicolons and a byte order mark. */
const buildSheet = (cost: string) =>
  Buffer.from(
    [
      '\uFEFFOn-call cards;;',
      ';;',
      'Nr;Frage;Antwort',
      `1;What does a minute of downtime cost?;${cost} €`,
      '2;Who gets paged, and when?;"Zoë first;\nthen <b>everybody</b>"',
      '3;Still to be answered?;',
      '4;=SUM(A1:A9) counts what?;-1 for each outage',
    ].join('\r\n'),
  );

test('a learner imports a team’s sheet, reviews it the next day and passes it on, all offline', async ({
  page,
  context,
  newDevice,
}) => {
  await open(page, 'cards/');
  await waitForInstall(page);
  await context.setOffline(true);

  await test.step('a workbook and a legacy encoding are rejected, and the CSV shows a preview of its cards', async () => {
    await page.getByRole('link', { name: 'Import', exact: true }).tap();
    await chooseImportFile(page, 'on-call.xlsx', Buffer.from('PK\x03\x04\0\0'));
    await expect(statusMessage(page)).toContainText('save or download the sheet as CSV');
    await chooseImportFile(page, 'on-call.csv', Buffer.from('Who gets paged?;Zoë', 'latin1'));
    await expect(statusMessage(page)).toContainText('“on-call.csv” isn’t UTF-8');
    await chooseImportFile(page, 'on-call.csv', buildSheet('900'));
    await expect(statusMessage(page)).toHaveText('Found 3 new cards. 2 rows are skipped.');
    await expect(listItems(page, 'Preview')).toContainText([
      '900 €',
      'Zoë first; then <b>everybody</b>',
      '=SUM(A1:A9)',
    ]);
    await page.getByRole('heading', { name: 'Skipped' }).tap();
    await expect(listItems(page, 'Skipped')).toContainText(['Row 1 looks like a title', 'Row 6 has no answer']);
    expect(await findHorizontalOverflow(page)).toEqual([]);
    expect((await dumpDatabase(page)).events).toEqual([]);
    await buttonNamed(page, 'Import 3 cards').tap();
    await expect(statusMessage(page)).toHaveText('Added 3 cards to your reviews.');
  });

  await test.step('next morning, Today leads to a review of the cards in the order of the sheet', async () => {
    await context.clock.setFixedTime(morningAfter(1));
    await open(page, '');
    await page.locator('main a[href*="review/"]').first().tap();
    for (const question of ['What does a minute', 'Who gets paged', '=SUM(A1:A9)']) {
      await expect(currentReviewCard(page)).toContainText(question);
      await gradeCard(page, 'Easy');
    }
    await expect(page.getByText('You remembered all 3')).toBeVisible();
  });

  await test.step('the corrected sheet changes one card, which keeps its schedule', async () => {
    await open(page, 'cards/import/');
    await chooseImportFile(page, 'on-call (1).csv', buildSheet('1200'));
    await expect(statusMessage(page)).toHaveText(/3 cards.*1 new.*2 unchanged.*2 rows/);
    await expect(buttonNamed(page, 'Import 1 card')).toBeDisabled();
    await page.getByRole('radio', { name: 'Yes, update those cards' }).check();
    await expect(page.getByText('This updates your deck “On call”.')).toBeVisible();
    await expect(listItems(page, 'Changed cards').locator('mark')).toHaveText(['900', '1200']);
    expect(await findHorizontalOverflow(page)).toEqual([]);
    await buttonNamed(page, 'Import 1 card').tap();
    await expect(statusMessage(page)).toHaveText('Updated 1 card and kept its schedule.');
    await open(page, 'cards/?from=mine&show=started&q=1200');
    await expect(listItems(page, 'Cards')).toHaveCount(1);
  });

  await test.step('a colleague imports the learner’s export, and gets the same text', async () => {
    await open(page, 'cards/?from=mine');
    for (const name of ['Select', 'All', 'Actions', 'Export for Anki']) await buttonNamed(page, name).tap();
    const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, 'Export 3 cards').tap()]);
    await expect(statusMessage(page)).toContainText('Saved 3 cards');
    const colleague = await newDevice();
    await open(colleague, 'cards/import/');
    await chooseImportFile(colleague, download.suggestedFilename(), readFileSync(await download.path()));
    await expect(listItems(colleague, 'Preview')).toContainText(['1200 €', '<b>everybody</b>', '-1 for each outage']);
    await buttonNamed(colleague, 'Import 3 cards').tap();
    await expect(statusMessage(colleague)).toHaveText('Added 3 cards to your reviews.');
  });
});
