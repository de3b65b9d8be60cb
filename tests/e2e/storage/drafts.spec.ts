/** Typed text is kept until it's saved or deliberately discarded. */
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

const formOpeners = { 'a new card': openNewCardForm, 'an edit': editOwnCard, 'a rewording': rewordFirstCard };

for (const [name, openForm] of Object.entries(formOpeners)) {
  test(`${name} survives Escape and closing the app, until it’s discarded`, async ({ page, context }) => {
    await fillNewCard(page, QUESTION, 'A server.');
    await saveCard(page);
    await openForm(page);
    const savedAnswer = await cardSideField(page, 'Answer').inputValue();
    await cardSideField(page, 'Answer').fill(TYPED_ANSWER);
    await page.keyboard.press('Escape');
    await expect(cardSideField(page, 'Answer')).toBeHidden();

    const reopenedTab = await closeAndReopen(page, context);
    await openForm(reopenedTab);
    if (openForm === openNewCardForm) await continueDraft(reopenedTab);
    await expect(cardSideField(reopenedTab, 'Answer')).toHaveValue(TYPED_ANSWER);
    await expect(reopenedTab.getByText('This is your unsaved draft from earlier.')).toBeVisible();
    await buttonNamed(reopenedTab, 'Discard').tap();
    await expect(cardSideField(reopenedTab, 'Answer')).toHaveValue(savedAnswer);
    await buttonNamed(reopenedTab, 'Undo').tap();
    await expect(cardSideField(reopenedTab, 'Answer')).toHaveValue(TYPED_ANSWER);
    await buttonNamed(reopenedTab, 'Discard').tap();
    await openForm(reopenedTab);
    await expect(cardSideField(reopenedTab, 'Answer')).toHaveValue(savedAnswer);
    await expect(reopenedTab.getByText(/^Unsaved draft/)).toHaveCount(0);
  });
}

test('a blank card form offers a draft with its tags, but copies nothing from it unless asked', async ({ page }) => {
  const openNewCardFormWithTag = async (tag: string) => {
    await open(page, `cards/?tag=${tag}`);
    await buttonNamed(page, 'New card').first().tap();
  };
  await openNewCardFormWithTag('networks');
  await cardSideField(page, 'Question').fill('What is a subnet?');
  await page.keyboard.press('Escape');

  await openNewCardFormWithTag('databases');
  await expect(cardSideField(page, 'Question')).toHaveValue('');
  await expect(page.getByText(/^Unsaved draft.*a subnet.*networks/)).toBeVisible();
  await cardSideField(page, 'Question').fill(QUESTION);
  await cardSideField(page, 'Answer').fill(TYPED_ANSWER);
  await saveCard(page);
  await expect(page.getByRole('list', { name: 'Cards' })).toContainText(QUESTION);

  await openNewCardFormWithTag('databases');
  await cardSideField(page, 'Question').fill('What is an index?');
  await continueDraft(page);
  await expect(cardSideField(page, 'Question')).toHaveValue('What is a subnet?');
  await expect(cardSideField(page, 'Question')).toBeFocused();
  await cardSideField(page, 'Answer').fill('A part of a network.');
  await saveCard(page);
  await open(page, 'cards/?tag=networks');
  await expect(page.getByRole('list', { name: 'Cards' })).toContainText('What is a subnet?');
  await openNewCardForm(page);
  await expect(page.getByText(/^Unsaved draft/)).toHaveText(/an index.*databases/);
});

test('closing the file chooser leaves the editor open', async ({ page }) => {
  await fillNewCard(page, QUESTION, TYPED_ANSWER);
  await page.getByRole('dialog').locator('input[type=file]').first().dispatchEvent('cancel');
  await cardSideField(page, 'Question').fill('What does a witness hold?');
  await expect(cardSideField(page, 'Answer')).toHaveValue(TYPED_ANSWER);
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

test('an edit in a forgotten tab doesn’t overwrite what another tab saved, and both versions are kept for the learner to choose', async ({
  page,
  context,
}) => {
  await fillNewCard(page, QUESTION, 'A server.');
  await saveCard(page);
  await editOwnCard(page);
  const otherTab = await context.newPage();
  await editOwnCard(otherTab);
  await cardSideField(otherTab, 'Answer').fill('A tiebreaker.');
  await saveCard(otherTab);
  await cardSideField(page, 'Answer').fill(TYPED_ANSWER);

  const reopenedTab = await closeAndReopen(page, context);
  await editOwnCard(reopenedTab);
  await saveCard(reopenedTab);
  const cardDialog = await openOwnCard(reopenedTab, QUESTION);
  await expect(cardDialog).toContainText(TYPED_ANSWER);
  await expect(cardDialog).toContainText('A tiebreaker.');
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

test('an unsaved card that an earlier release kept in session storage becomes a draft', async ({ page }) => {
  await open(page, 'cards/?from=mine');
  const legacyDraft = { card: `new ${computeChecksum('')}`, prompt: QUESTION, answer: TYPED_ANSWER, tags: 'raft' };
  await page.evaluate((json) => sessionStorage.setItem('quorum.typed', json), JSON.stringify(legacyDraft));
  await openNewCardForm(page);
  await continueDraft(page);
  await expect(cardSideField(page, 'Answer')).toHaveValue(TYPED_ANSWER);
  await openNewCardForm(page);
  await continueDraft(page);
  await expect(cardSideField(page, 'Question')).toHaveValue(QUESTION);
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
