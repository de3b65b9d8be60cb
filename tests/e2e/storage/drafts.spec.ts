/** Typed text stays until it is saved or deliberately discarded. */
import type { BrowserContext, Page } from '@playwright/test';
import { computeChecksum } from '#base/checksum.ts';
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
const TYPED = 'A member that votes but holds no data.';

async function closeAndReopen(page: Page, context: BrowserContext): Promise<Page> {
  await page.close();
  return context.newPage();
}

async function newCard(page: Page): Promise<void> {
  await open(page, 'cards/?from=mine');
  await buttonNamed(page, 'New card').first().tap();
}

const continueDraft = (page: Page): Promise<void> => page.getByRole('button', { name: /^Continue/ }).tap();

async function editOwnCard(page: Page): Promise<void> {
  await buttonNamed(await openOwnCard(page, QUESTION), 'Edit').tap();
}

async function rewordFirstCard(page: Page): Promise<void> {
  await open(page, 'cards/?module=5.1');
  await page.getByRole('list', { name: 'Cards' }).getByRole('button').first().tap();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^(Edit|Reword)/ })
    .tap();
}

const forms = { 'a new card': newCard, 'an edit': editOwnCard, 'a rewording': rewordFirstCard };

for (const [name, openForm] of Object.entries(forms)) {
  test(`${name} outlasts Escape and closing the app, until it is discarded`, async ({ page, context }) => {
    await fillNewCard(page, QUESTION, 'A server.');
    await saveCard(page);
    await openForm(page);
    const saved = await cardSideField(page, 'Answer').inputValue();
    await cardSideField(page, 'Answer').fill(TYPED);
    await page.keyboard.press('Escape');
    await expect(cardSideField(page, 'Answer')).toBeHidden();

    const later = await closeAndReopen(page, context);
    await openForm(later);
    if (openForm === newCard) await continueDraft(later);
    await expect(cardSideField(later, 'Answer')).toHaveValue(TYPED);
    await expect(later.getByText('This is your unsaved draft from earlier.')).toBeVisible();
    await buttonNamed(later, 'Discard').tap();
    await expect(cardSideField(later, 'Answer')).toHaveValue(saved);
    await buttonNamed(later, 'Undo').tap();
    await expect(cardSideField(later, 'Answer')).toHaveValue(TYPED);
    await buttonNamed(later, 'Discard').tap();
    await openForm(later);
    await expect(cardSideField(later, 'Answer')).toHaveValue(saved);
    await expect(later.getByText(/^Unsaved draft/)).toHaveCount(0);
  });
}

test('a blank card offers a draft with its tags, and takes nothing from it unasked', async ({ page }) => {
  const newCardWith = async (tag: string) => {
    await open(page, `cards/?tag=${tag}`);
    await buttonNamed(page, 'New card').first().tap();
  };
  await newCardWith('networks');
  await cardSideField(page, 'Question').fill('What is a subnet?');
  await page.keyboard.press('Escape');

  await newCardWith('databases');
  await expect(cardSideField(page, 'Question')).toHaveValue('');
  await expect(page.getByText('Unsaved draft: “What is a subnet?”, tagged networks')).toBeVisible();
  await cardSideField(page, 'Question').fill(QUESTION);
  await cardSideField(page, 'Answer').fill(TYPED);
  await saveCard(page);
  await expect(page.getByRole('list', { name: 'Cards' })).toContainText(QUESTION);

  await newCardWith('databases');
  await cardSideField(page, 'Question').fill('What is an index?');
  await continueDraft(page);
  await expect(cardSideField(page, 'Question')).toHaveValue('What is a subnet?');
  await expect(cardSideField(page, 'Question')).toBeFocused();
  await cardSideField(page, 'Answer').fill('A part of a network.');
  await saveCard(page);
  await open(page, 'cards/?tag=networks');
  await expect(page.getByRole('list', { name: 'Cards' })).toContainText('What is a subnet?');
  await newCard(page);
  await expect(page.getByText(/^Unsaved draft/)).toHaveText('Unsaved draft: “What is an index?”, tagged databases');
});

test('closing the file chooser leaves the editor open', async ({ page }) => {
  await fillNewCard(page, QUESTION, TYPED);
  await page.getByRole('dialog').locator('input[type=file]').first().dispatchEvent('cancel');
  await cardSideField(page, 'Question').fill('What does a witness hold?');
  await expect(cardSideField(page, 'Answer')).toHaveValue(TYPED);
});

test('the picture of a draft is not unused, and the draft is gone once it is saved', async ({ page }) => {
  await fillNewCard(page, QUESTION, TYPED);
  await chooseImage(page, createImageFile(1));
  await expect(cardSideField(page, 'Answer')).toHaveValue(/\(image:/);
  await page.keyboard.press('Escape');
  await open(page, 'you/settings/');
  await page.locator('details:has(button:text("Remove unused images")) > summary').first().tap();
  await buttonNamed(page, 'Remove unused images').tap();
  await expect(page.getByText('Every image is on a card.').first()).toBeVisible();
  await newCard(page);
  await continueDraft(page);
  await saveCard(page);
  await expectImage(await openOwnCard(page, QUESTION), 1);
  await newCard(page);
  await expect(cardSideField(page, 'Question')).toHaveValue('');
  await expect(page.getByText(/^Unsaved draft/)).toHaveCount(0);
});

test('two tabs that each write a new card keep both drafts', async ({ page, context }) => {
  const other = await context.newPage();
  await newCard(other);
  await fillNewCard(page, 'The first question?', 'One.');
  await cardSideField(other, 'Question').fill('The second question?');
  await cardSideField(other, 'Answer').fill('Two.');
  await other.close();
  const later = await closeAndReopen(page, context);
  for (const question of ['The second question?', 'The first question?']) {
    await newCard(later);
    await continueDraft(later);
    await expect(cardSideField(later, 'Question')).toHaveValue(question);
    await saveCard(later);
  }
});

test('an edit in a forgotten tab does not replace what another tab has saved, and both wait for a choice', async ({
  page,
  context,
}) => {
  await fillNewCard(page, QUESTION, 'A server.');
  await saveCard(page);
  await editOwnCard(page);
  const other = await context.newPage();
  await editOwnCard(other);
  await cardSideField(other, 'Answer').fill('A tiebreaker.');
  await saveCard(other);
  await cardSideField(page, 'Answer').fill(TYPED);

  const later = await closeAndReopen(page, context);
  await editOwnCard(later);
  await saveCard(later);
  const details = await openOwnCard(later, QUESTION);
  await expect(details).toContainText(TYPED);
  await expect(details).toContainText('A tiebreaker.');
});

test('a review keeps what was typed when the app closes, even an answer that is too long to save', async ({
  page,
  context,
}) => {
  const tooLong = 'The queue fills up. '.repeat(2100);
  await open(page, 'questions/review/');
  await page.getByLabel('Which system?').fill('Checkout');
  await page.locator('textarea').nth(0).fill(tooLong);
  await page.locator('summary', { hasText: /^2\./ }).click();
  await page.locator('textarea').nth(1).fill(TYPED);
  const address = page.url();

  const later = await closeAndReopen(page, context);
  await open(later, address);
  await expect(later.locator('textarea').nth(1)).toHaveValue(TYPED);
  await expect(later.locator('textarea').nth(0)).toHaveValue(tooLong);
});

test('a card that an earlier release kept for this tab becomes a draft', async ({ page }) => {
  await open(page, 'cards/?from=mine');
  const typed = { card: `new ${computeChecksum('')}`, prompt: QUESTION, answer: TYPED, tags: 'raft' };
  await page.evaluate((json) => sessionStorage.setItem('quorum.typed', json), JSON.stringify(typed));
  await newCard(page);
  await continueDraft(page);
  await expect(cardSideField(page, 'Answer')).toHaveValue(TYPED);
  await newCard(page);
  await continueDraft(page);
  await expect(cardSideField(page, 'Question')).toHaveValue(QUESTION);
});

test('pasted rows survive Back and a reload until they are imported, and return if that is undone', async ({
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
