/** Somebody pastes a long text into a field. It is either saved whole, or it stays in the field with the reason. */
import type { Locator, Page } from '@playwright/test';
import { getFieldText, type WritingKind } from '#study/progress/writing/writing.ts';
import { expect, open, test } from '../support/app-test.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const textOfLength = (length: number) => 'A long runbook. '.repeat(length / 16 + 1).slice(0, length - 1) + '!';

/** Unlike `fill`, this goes through the browser's own editing, which is where a field would cut the text. */
async function paste(field: Locator, text: string): Promise<void> {
  await field.selectText();
  await field.page().keyboard.insertText(text);
  await field.blur();
  await expect(field).toHaveValue(text);
}

async function expectNothingCut(page: Page, field: Locator, kind: WritingKind, name: string): Promise<void> {
  const saved = async () => (await readStoredRows(page, kind)).map((row) => getFieldText(row, name));
  const notice = page.locator('main p', { hasText: 'This text isn’t saved, because it has 40,001 characters' });
  await paste(field, textOfLength(40_001));
  await expect(notice).toBeInViewport();
  expect(await findHorizontalOverflow(page)).toEqual([]);
  await paste(field, textOfLength(9000));
  await expect(notice).toBeHidden();
  await expect.poll(saved).toEqual([textOfLength(9000)]);
}

test('a note keeps what is pasted', async ({ page }) => {
  await open(page, 'learn/5.2/agreeing-on-one-value/');
  await page.getByRole('button', { name: /^Go to step 2/ }).tap();
  await page.getByRole('button', { name: 'Bookmark this step' }).tap();
  const note = page.getByRole('textbox', { name: 'Your note' });
  await expect(note).toBeFocused();
  await expectNothingCut(page, note, 'note', 'text');
  await paste(note, textOfLength(50_000));
  await expect(page.getByText('Not saved', { exact: true })).toBeVisible();
});

test('the name and the answers of a design review keep what is pasted', async ({ page }) => {
  await open(page, 'questions/review/');
  await expectNothingCut(page, page.getByLabel('Which system?'), 'designReview', 'system');
  const answer = page.getByRole('textbox', { name: /^1\./ });
  const question = (await answer.getAttribute('id'))?.replace('answer-', '') ?? '';
  await expectNothingCut(page, answer, 'designReview', question);
});

test('too many tags stay in the editor, which says why it cannot save them', async ({ page }) => {
  await open(page, 'cards/');
  await page.getByRole('button', { name: 'New card' }).tap();
  for (const name of ['Question', 'Answer']) await page.getByRole('textbox', { name, exact: true }).fill(name);
  await page.getByText('Tags, concept and more').tap();
  await paste(page.getByLabel('Tags, separated by spaces'), 'a'.repeat(5001));
  await page.getByRole('button', { name: 'Save', exact: true }).tap();
  await expect(page.getByText('A card’s tags are limited to 5000 characters, and these have 5001.')).toBeVisible();
});
