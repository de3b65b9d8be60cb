/** A learner has an interview tomorrow, and prepares for it offline on a small phone. */
import type { Page } from '@playwright/test';
import { expect, waitForInstall, morningAfter, open, test } from '../support/app-test.ts';
import { readShippedDeck, readModuleContent } from '../support/course.ts';
import { focusedCardSide, gradeCard, openReview, showAnswer } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 } });

const cardRows = (page: Page) => page.getByRole('list', { name: 'Cards' }).getByRole('listitem');

test('a learner with an interview tomorrow crams a module, adds cards and reviews them, all offline', async ({
  page,
  context,
}) => {
  const moduleCards = readShippedDeck().cards.filter(({ module }) => module === '5.1');
  const coreCardCount = moduleCards.filter(({ isDeeper }) => !isDeeper).length;
  await open(page, 'learn/5.1/');
  await waitForInstall(page);
  await context.setOffline(true);

  await test.step('they cram a module that they haven’t read, and a missed card comes back', async () => {
    await page.getByText('About this module').tap();
    await page.getByRole('link', { name: 'Cram this module' }).tap();
    await expect(page.getByText(`0 of ${coreCardCount} known`)).toBeVisible();
    const missedQuestion = await focusedCardSide(page).textContent();
    for (const answer of ['Missed it', 'Got it', 'Got it', 'Got it']) await cramCard(page, answer);
    await expect(focusedCardSide(page)).toHaveText(missedQuestion ?? '');
    await page.reload();
    await expect(page.getByText(`3 of ${coreCardCount} known`)).toBeVisible();
    await expect(page.getByText('Retry', { exact: true })).toBeVisible();
    expect((await dumpDatabase(page)).events.map(({ kind }) => kind)).toEqual(['cardsCrammed']);
  });

  await test.step('they write a card of their own, and cram it until it sticks', async () => {
    await page.getByRole('link', { name: 'Flashcards', exact: true }).tap();
    await expect(buttonNamed(page, '5.1')).toHaveAttribute('aria-pressed', 'true');
    await buttonNamed(page, 'New card').tap();
    await page.getByLabel('Question', { exact: true }).fill('Why did <our> checkout go down?');
    await page.getByLabel('Answer', { exact: true }).fill('Retries without `backoff`.');
    await buttonNamed(page, 'Save').tap();
    await expect(page.getByText('Added 1 card to the deck “Cards you wrote”.')).toBeFocused();
    await page.getByLabel('Search cards').fill('our checkout backoff');
    await expect(cardRows(page)).toHaveText(['Why did <our> checkout go down? Mine · new today']);
    expect(await findHorizontalOverflow(page)).toEqual([]);
    await page.getByRole('link', { name: 'Cram 1 card' }).tap();
    for (const answer of ['Missed it', 'Got it', 'Got it']) await cramCard(page, answer);
    await expect(page.locator(':focus')).toHaveAccessibleDescription(/^You remembered 0 of 1 card on the first try/);
    await page.goBack();
    await expect(page.getByLabel('Search cards')).toHaveValue('our checkout backoff');
  });

  await test.step('they make a card from text selected in a lesson', async () => {
    const card = moduleCards.find(({ section }) => section !== undefined);
    const [section, block] = card?.paragraph.split('#') ?? [];
    await open(page, `learn/5.1/${section}/#${block}`);
    const word = await page.locator(`#${block}`).first().evaluate(selectLongWord);
    await buttonNamed(page, 'Make a card').tap();
    await expect(page.getByLabel('Question', { exact: true })).toHaveValue(new RegExp(`\\{\\{c1::${word}\\}\\}`));
    await buttonNamed(page, 'Save').tap();
    await expect(page.getByRole('main').getByText('Added 1 card to the deck “Cards you wrote”.')).toBeVisible();
  });

  await test.step('"Ready by" plans for just that module, and matches the card list', async () => {
    await open(page, 'you/settings/');
    await page.getByText('Deadline', { exact: true }).tap();
    await page.getByLabel('What to learn by then').selectOption('5.1');
    await page.getByLabel('Ready by').fill('2026-03-03');
    await expect(page.getByText('Deadline: 3 March')).toBeVisible();
    await expect(page.getByText('not started yet')).toContainText(
      `${readModuleContent('5.1').sections.length} sections and 1 check left`,
    );
    await expect(page.getByText(`${coreCardCount} cards not started yet`)).toBeVisible();
    await page.getByRole('link', { name: 'See or cram the remaining cards' }).tap();
    await expect(page.getByRole('heading', { name: `${coreCardCount} cards` })).toBeVisible();
  });

  await test.step('the next morning, search finds their card and the review includes both new cards', async () => {
    await context.clock.setFixedTime(morningAfter(1));
    await open(page, 'search/?q=checkout+backoff');
    await page.getByRole('link', { name: 'Why did <our> checkout go down?' }).tap();
    await expect(page.getByRole('dialog', { name: 'Your card' })).toContainText('Retries without backoff.');
    await openReview(page);
    await expect(focusedCardSide(page)).toHaveText('Why did <our> checkout go down?');
    await gradeCard(page, 'Good');
    await gradeCard(page, 'Good');
    await expect(page.getByText('You remembered both')).toBeVisible();
  });
});

async function cramCard(page: Page, answer: string): Promise<void> {
  await showAnswer(page);
  await buttonNamed(page, answer).tap();
}

/** Runs in the page. Selects the first long word of a paragraph, as a long press would, and returns it. */
function selectLongWord(paragraph: Element): string {
  const walker = document.createTreeWalker(paragraph, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const match = /[a-z]{6,}/.exec(node.textContent ?? '');
    if (!match) continue;
    getSelection()?.setBaseAndExtent(node, match.index, node, match.index + match[0].length);
    return match[0];
  }
  throw new Error('The paragraph has no long word.');
}
