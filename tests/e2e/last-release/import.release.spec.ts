/** A phone that runs the real build of the last release syncs its imports with an updated laptop. */
import type { Locator, Page } from '@playwright/test';
import { hasWritingContent, getFieldTexts } from '#study/progress/writing/writing.ts';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { lastRelease } from '../support/builds.ts';
import { test } from '../support/devices-test.ts';
import { importFile } from '../support/import-file.ts';
import { gradeCard } from '../support/learner.ts';
import { buttonNamed, openOwnCard, saveCard, cardSideField } from '../support/own-cards.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { syncBothDevices, joinSync } from '../support/syncing.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const cardRows = (page: Page) => page.getByRole('list', { name: 'Cards' }).getByRole('listitem');

const FILE_NAME = 'units.md';
const FILE_TEXT =
  'Q: Millimetres in a kilometre?\nA: 1000000.\n\nQ: Seconds in a day?\nA: 86400.\n\nQ: What is a WAL?\nA: A log';

async function openImportedDecks(page: Page): Promise<Locator> {
  await open(page, 'cards/');
  return page.getByRole('group', { name: 'Decks' }).getByRole('link', { name: /Imported/ });
}

async function reviewFirstCard(page: Page): Promise<void> {
  await page.getByRole('link', { name: /^(Review|Study) \d/ }).tap();
  await page.getByRole('button', { name: 'Show answer' }).waitFor();
  await gradeCard(page, 'Good');
}

const readCardTextsByKey = async (page: Page) =>
  new Map(
    (await readStoredRows(page, 'ownCard')).filter(hasWritingContent).map((row) => [row.key, getFieldTexts(row)]),
  );

test('cards that the last release imported are matched on re-import, and it syncs two decks with the same GUIDs and questions', async ({
  page,
  newDevice,
  code,
}) => {
  const oldPhone = await newDevice(lastRelease);
  await oldPhone.clock.setFixedTime(firstMorning);

  await test.step('the phone imports a file, reviews one card and edits another', async () => {
    await importFile(oldPhone, FILE_NAME, FILE_TEXT);
    await oldPhone.getByRole('link', { name: 'See your cards' }).tap();
    await reviewFirstCard(oldPhone);
    await openOwnCard(oldPhone, 'What is a WAL?');
    await buttonNamed(oldPhone, 'Edit').tap();
    await cardSideField(oldPhone, 'Answer').fill('My log');
    await saveCard(oldPhone);
    for (const device of [oldPhone, page]) await joinSync(device, code);
  });

  await test.step('importing a longer version of the file on the laptop only adds the new card', async () => {
    const textsBefore = await readCardTextsByKey(oldPhone);
    const schedules = await readStoredRows(oldPhone, 'card');
    await importFile(page, FILE_NAME, `${FILE_TEXT}\n\nQ: Name a protocol\nA: Raft`);
    const textsAfter = await readCardTextsByKey(page);
    expect([...textsAfter.keys()]).toEqual(expect.arrayContaining([...textsBefore.keys()]));
    expect(textsAfter.size).toBe(textsBefore.size + 1);
    expect(Array.from(textsAfter.values(), ({ answer = '' }) => answer).toSorted()).toEqual([
      '1000000.',
      '86400.',
      'My log',
      'Raft',
    ]);
    expect(schedules).toMatchObject([{ reps: 1 }]);
    expect(await readStoredRows(page, 'card')).toMatchObject(schedules.map(({ card, reps }) => ({ card, reps })));
  });

  await test.step('the phone gets both decks, and its review of one deck syncs back to the laptop', async () => {
    await importFile(page, 'french.csv', 'guid,Question,Answer\n1,dog,le chien');
    await importFile(page, 'german.csv', 'guid,Question,Answer\n1,dog,der Hund', /^No/);
    await syncBothDevices(page, oldPhone);
    expect(await readCardTextsByKey(oldPhone)).toEqual(await readCardTextsByKey(page));
    await open(oldPhone, 'cards/?from=mine');
    await expect(cardRows(oldPhone).filter({ hasText: 'dog' })).toHaveCount(2);
    const imports = await openImportedDecks(oldPhone);
    await expect(imports).toHaveCount(3);
    await imports.filter({ hasText: 'German' }).tap();
    await reviewFirstCard(oldPhone);
    await syncBothDevices(oldPhone, page);
    const texts = await readCardTextsByKey(page);
    const reviewedTexts = (await readStoredRows(page, 'card')).map(({ card }) => texts.get(card.split('.')[1] ?? ''));
    expect(reviewedTexts.filter((fields) => fields?.['prompt'] === 'dog')).toMatchObject([{ answer: 'der Hund' }]);
  });
});
