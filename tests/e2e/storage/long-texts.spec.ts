/**
 * When a learner pastes long text into a field, it's either saved in full, or stays in the field with the reason it
 * wasn't saved.
 */
import type { Locator, Page } from '@playwright/test';
import { getFieldText, type WritingKind } from '#study/progress/writing/writing.ts';
import { expect, open, test } from '../support/app-test.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const buildText = (length: number) => 'A long runbook. '.repeat(length / 16 + 1).slice(0, length - 1) + '!';

/** Unlike `fill`, this uses the browser's own text input, which is where a field would truncate the text. */
async function paste(field: Locator, text: string): Promise<void> {
  await field.selectText();
  await field.page().keyboard.insertText(text);
  await field.blur();
  await expect(field).toHaveValue(text);
}

async function expectNoTruncation(page: Page, field: Locator, kind: WritingKind, fieldName: string): Promise<void> {
  const readSavedTexts = async () => (await readStoredRows(page, kind)).map((row) => getFieldText(row, fieldName));
  const notice = page.locator('main p', { hasText: /isn’t saved.*40,001/ });
  await paste(field, buildText(40_001));
  await expect(notice).toBeInViewport();
  expect(await findHorizontalOverflow(page)).toEqual([]);
  await paste(field, buildText(9000));
  await expect(notice).toBeHidden();
  await expect.poll(readSavedTexts).toEqual([buildText(9000)]);
}

test('a note keeps pasted text', async ({ page }) => {
  await open(page, 'learn/5.2/agreeing-on-one-value/');
  await page.getByRole('button', { name: /^Go to step 2/ }).tap();
  await page.getByRole('button', { name: 'Bookmark this step' }).tap();
  const note = page.getByRole('textbox', { name: 'Your note' });
  await expect(note).toBeFocused();
  await expectNoTruncation(page, note, 'note', 'text');
  await paste(note, buildText(50_000));
  await expect(page.getByText('Not saved', { exact: true })).toBeVisible();
});

test('a design review’s name and answers keep pasted text', async ({ page }) => {
  await open(page, 'questions/review/');
  await expectNoTruncation(page, page.getByLabel('Which system?'), 'designReview', 'system');
  const answer = page.getByRole('textbox', { name: /^1\./ });
  const questionId = (await answer.getAttribute('id'))?.replace('answer-', '') ?? '';
  await expectNoTruncation(page, answer, 'designReview', questionId);
});
