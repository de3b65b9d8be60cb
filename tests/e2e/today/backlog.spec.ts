/** Tests a backlog, where more cards are due than fit in the day's minutes. */
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildAnkiPackage, ANKI_CREATION_DAY } from '#tests/optional/card-files/support/anki-packages.ts';
import { expect, firstMorning, open, test } from '../support/app-test.ts';
import { reviewCounter, gradeCard, openReview } from '../support/learner.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';

test.use({ serviceWorkers: 'block' });

/** Ten days overdue. Anki counts due dates in days since the collection was created. */
const dueDay = Math.floor(Number(firstMorning) / DAY_MS) - 10 - ANKI_CREATION_DAY;
const notes = Array.from({ length: 17 }, (_, index) => ({
  fields: [`Question ${index}?`, `Answer ${index}`],
  cards: [{ deck: 'Ops', type: 2, due: dueDay, ivl: 50 }],
}));

test('the review and Today show how many more cards are due, and the learner can continue until none are left', async ({
  page,
}) => {
  await open(page, 'cards/import/');
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'ops.apkg', mimeType: 'application/zip', buffer: buildAnkiPackage(notes, 3) });
  await page.getByRole('radio', { name: /^Yes, continue/ }).check();
  await buttonNamed(page, 'Import 17 cards').click();
  await page.getByRole('link', { name: 'See your cards' }).waitFor();
  await open(page, 'you/settings/');
  await page.evaluate(() =>
    document.querySelectorAll('details').forEach((details) => details.setAttribute('open', '')),
  );
  await page.getByLabel('Minutes a day').fill('5');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await readStoredRows(page, 'settings'))[0]?.minutesPerDay).toBe(5);
  const gradeAll = async (count: number) => {
    await expect(reviewCounter(page)).toHaveText(`1 of ${count}`);
    for (let gradedCount = 0; gradedCount < count; gradedCount++) await gradeCard(page, 'Good');
  };

  await openReview(page);
  await gradeAll(15);
  await expect(page.getByText('Done for today')).toBeVisible();
  await expect(page.getByText('2 more cards are due,')).toBeVisible();
  await page.getByRole('link', { name: 'Done', exact: true }).click();
  await expect(page.getByText('2 more cards are due,')).toBeVisible();
  await page.getByRole('link', { name: 'Study more' }).click();
  await expect(reviewCounter(page)).toHaveText('1 of 2');
  await open(page, 'review/');
  await buttonNamed(page, 'Study more').click();
  await gradeAll(2);
  await expect(page.getByText('Done for today')).toBeVisible();
  await expect(buttonNamed(page, 'Study more')).toBeHidden();
});
