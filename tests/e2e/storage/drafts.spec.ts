/** Typed text is kept until it's saved or deliberately discarded. */
import type { BrowserContext, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import {
  fillNewCard,
  buttonNamed,
  chooseImage,
  expectImage,
  openOwnCard,
  createImageFile,
  saveCard,
  cardSideField,
} from '../support/own-cards.ts';

test.use({ serviceWorkers: 'block' });

const QUESTION = 'What is a witness?';
const TYPED_ANSWER = 'A member that votes but holds no data.';

async function closeAndReopen(page: Page, context: BrowserContext): Promise<Page> {
  await page.close();
  return context.newPage();
}

async function openNewCardForm(page: Page): Promise<void> {
  await open(page, 'cards/?from=mine');
  await buttonNamed(page, 'New card').first().tap();
}

const continueDraft = (page: Page): Promise<void> => page.getByRole('button', { name: /^Continue/ }).tap();

test('a new card survives Escape and closing the app', async ({ page, context }) => {
  await fillNewCard(page, QUESTION, TYPED_ANSWER);
  await page.keyboard.press('Escape');
  await expect(cardSideField(page, 'Answer')).toBeHidden();
  const reopenedTab = await closeAndReopen(page, context);
  await openNewCardForm(reopenedTab);
  await continueDraft(reopenedTab);
  await expect(cardSideField(reopenedTab, 'Answer')).toHaveValue(TYPED_ANSWER);
});

test('a draft’s image doesn’t count as unused, and the draft is removed once the card is saved', async ({ page }) => {
  await fillNewCard(page, QUESTION, TYPED_ANSWER);
  await chooseImage(page, createImageFile(1));
  await expect(cardSideField(page, 'Answer')).toHaveValue(/\(image:/);
  await page.keyboard.press('Escape');
  await open(page, 'you/settings/');
  await page.locator('details:has(button:text("Remove unused images")) > summary').first().tap();
  await buttonNamed(page, 'Remove unused images').tap();
  await expect(page.getByText('Every image is on a card.').first()).toBeVisible();
  await openNewCardForm(page);
  await continueDraft(page);
  await saveCard(page);
  await expectImage(await openOwnCard(page, QUESTION), 1);
  await openNewCardForm(page);
  await expect(cardSideField(page, 'Question')).toHaveValue('');
  await expect(page.getByText(/^Unsaved draft/)).toHaveCount(0);
});

test('two tabs that each write a new card keep both drafts', async ({ page, context }) => {
  const otherTab = await context.newPage();
  await openNewCardForm(otherTab);
  await fillNewCard(page, 'The first question?', 'One.');
  await cardSideField(otherTab, 'Question').fill('The second question?');
  await cardSideField(otherTab, 'Answer').fill('Two.');
  await otherTab.close();
  const reopenedTab = await closeAndReopen(page, context);
  for (const question of ['The second question?', 'The first question?']) {
    await openNewCardForm(reopenedTab);
    await continueDraft(reopenedTab);
    await expect(cardSideField(reopenedTab, 'Question')).toHaveValue(question);
    await saveCard(reopenedTab);
  }
});

test('a design review keeps typed text when the app closes, even an answer that’s too long to save', async ({
  page,
  context,
}) => {
  const oversizedAnswer = 'The queue fills up. '.repeat(2100);
  await open(page, 'questions/review/');
  await page.getByLabel('Which system?').fill('Checkout');
  await page.locator('textarea').nth(0).fill(oversizedAnswer);
  await page.locator('summary', { hasText: /^2\./ }).click();
  await page.locator('textarea').nth(1).fill(TYPED_ANSWER);
  const reviewUrl = page.url();

  const reopenedTab = await closeAndReopen(page, context);
  await open(reopenedTab, reviewUrl);
  await expect(reopenedTab.locator('textarea').nth(1)).toHaveValue(TYPED_ANSWER);
  await expect(reopenedTab.locator('textarea').nth(0)).toHaveValue(oversizedAnswer);
});

test('pasted rows survive Back and a reload until they’re imported, and come back if the import is undone', async ({
  page,
}) => {
  const rows = 'Lease?\tA timed lock\nQuorum?\tA majority';
  const field = page.getByLabel('paste rows');
  await open(page, 'cards/');
  await page.getByRole('link', { name: /^Import/ }).click();
  await page.getByText('Paste text instead').click();
  await field.fill(rows);
  await buttonNamed(page, 'Preview rows').click();
  await buttonNamed(page, 'Import 2 cards').waitFor();
  await page.goBack();
  await expect(buttonNamed(page, 'Import 2 cards')).toBeHidden();
  await page.goForward();
  await expect(field).toHaveValue(rows);
  await open(page, 'cards/import/');
  await expect(field).toHaveValue(rows);
  for (const name of ['Preview rows', 'Import 2 cards', 'Undo import']) await buttonNamed(page, name).click();
  await expect(page.getByRole('main')).toContainText('Import undone');
  await open(page, 'cards/import/');
  for (const name of ['Preview rows', 'Import 2 cards']) await buttonNamed(page, name).click();
  await buttonNamed(page, 'Undo import').waitFor();
  await open(page, 'cards/import/');
  await expect(field).toHaveValue('');
});
