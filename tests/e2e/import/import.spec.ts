/** Somebody imports their team's sheet and reviews it the next day, on a small phone without a network. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, waitForInstall, morningAfter, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { gradeCard, currentReviewCard } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 } });

const result = (page: Page) => page.locator('main p:focus');
const rows = (page: Page, name: string) => page.getByRole('list', { name }).getByRole('listitem');

async function choose(page: Page, name: string, buffer: Buffer): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer });
}

/** As Excel saves it in Germany: with semicolons, and in Windows-1252, where the byte 0x80 is the euro sign. */
const sheet = (cost: string) =>
  Buffer.from(
    [
      'On-call cards;;',
      ';;',
      'Nr;Frage;Antwort',
      `1;What does a minute of downtime cost?;${cost} \x80`,
      '2;Who gets paged, and when?;"Zoë first;\nthen <b>everybody</b>"',
      '3;Still to be answered?;',
      '4;=SUM(A1:A9) counts what?;-1 for each outage',
    ].join('\r\n'),
    'latin1',
  );

test('somebody imports a team’s sheet, reviews it the next day and passes it on, all offline', async ({
  page,
  context,
  newDevice,
}) => {
  await open(page, 'cards/');
  await waitForInstall(page);
  await context.setOffline(true);

  await test.step('the workbook itself is refused, and the CSV shows what it gives', async () => {
    await page.getByRole('link', { name: 'Import', exact: true }).tap();
    await choose(page, 'on-call.xlsx', Buffer.from('PK\x03\x04\0\0'));
    await expect(result(page)).toContainText('save or download the sheet as CSV');
    await choose(page, 'on-call.csv', sheet('900'));
    await expect(result(page)).toHaveText('Found 3 new cards. 2 rows are skipped.');
    await expect(rows(page, 'Preview')).toContainText(['900 €', 'Zoë first; then <b>everybody</b>', '=SUM(A1:A9)']);
    await page.getByRole('heading', { name: 'Skipped' }).tap();
    await expect(rows(page, 'Skipped')).toContainText(['Row 1 looks like a title', 'Row 6 has no answer']);
    expect(await findHorizontalOverflow(page)).toEqual([]);
    expect((await dumpDatabase(page)).events).toEqual([]);
    await buttonNamed(page, 'Import 3 cards').tap();
    await expect(result(page)).toHaveText('Added 3 cards to your reviews.');
  });

  await test.step('next morning, Today leads to a review of the cards in the order of the sheet', async () => {
    await context.clock.setFixedTime(morningAfter(1));
    await open(page, '');
    await page.locator('main a[href*="review/"]').first().tap();
    for (const question of ['What does a minute', 'Who gets paged', '=SUM(A1:A9)']) {
      await expect(currentReviewCard(page)).toContainText(question);
      await gradeCard(page, 'Easy');
    }
    await expect(page.getByText('You knew all 3')).toBeVisible();
  });

  await test.step('the corrected sheet changes one card, which keeps its schedule', async () => {
    await open(page, 'cards/import/');
    await choose(page, 'on-call (1).csv', sheet('1200'));
    await expect(result(page)).toHaveText('Found 3 cards: 1 new or changed and 2 unchanged. 2 rows are skipped.');
    await expect(buttonNamed(page, 'Import 1 card')).toBeDisabled();
    await page.getByRole('radio', { name: 'Yes, update those cards' }).check();
    await expect(page.getByText('This updates your deck “On call”.')).toBeVisible();
    await expect(rows(page, 'Changed cards').locator('mark')).toHaveText(['900', '1200']);
    expect(await findHorizontalOverflow(page)).toEqual([]);
    await buttonNamed(page, 'Import 1 card').tap();
    await expect(result(page)).toHaveText('Updated 1 card and kept its schedule.');
    await open(page, 'cards/?from=mine&show=started&q=1200');
    await expect(rows(page, 'Cards')).toHaveCount(1);
  });

  await test.step('a colleague imports their export, and gets the same words', async () => {
    await open(page, 'cards/?from=mine');
    for (const name of ['Select', 'All', 'Actions', 'Export for Anki']) await buttonNamed(page, name).tap();
    const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, 'Export 3 cards').tap()]);
    await expect(result(page)).toContainText('Saved 3 cards');
    const there = await newDevice();
    await open(there, 'cards/import/');
    await choose(there, download.suggestedFilename(), readFileSync(await download.path()));
    await expect(rows(there, 'Preview')).toContainText(['1200 €', '<b>everybody</b>', '-1 for each outage']);
    await buttonNamed(there, 'Import 3 cards').tap();
    await expect(result(there)).toHaveText('Added 3 cards to your reviews.');
  });
});
