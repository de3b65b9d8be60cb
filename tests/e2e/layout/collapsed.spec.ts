/** Collapsed sections keep Settings and Flashcards short on a phone, and a card's figure loads offline. */
import { hasAdditions } from '#tests/support/pinned-course.ts';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { readShippedDeck } from '../support/course.ts';
import { currentReviewCard } from '../support/learner.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

test('Settings has at most 150 words while its sections are collapsed', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, 'you/settings/');
  await expect(page.getByText('Deadline', { exact: true })).toBeVisible();
  await expect(page.getByText('Saved answers and changes')).toBeAttached();
  const words = (await page.locator('main').innerText()).match(/\S*[\p{L}\d]\S*/gu) ?? [];
  console.log(`Settings has ${words.length} words.`);
  expect(words.length).toBeLessThanOrEqual(150);
});

test('the list of all cards shows one row of filters and at least four whole cards without scrolling', async ({
  page,
}) => {
  test.skip(hasAdditions(), 'This budget is for the course without added content.');
  await open(page, 'cards/?all');
  const cards = page.getByRole('list', { name: 'Cards' }).getByRole('listitem');
  await expect(cards.nth(3)).toBeInViewport({ ratio: 1 });
  const uncoveredCount = await cards.evaluateAll(
    (elements) =>
      elements.filter((card) => {
        const { left, bottom } = card.getBoundingClientRect();
        return card.contains(document.elementFromPoint(left + 40, bottom - 2));
      }).length,
  );
  console.log(`The first screen of all cards has ${uncoveredCount} cards.`);
  expect(uncoveredCount).toBeGreaterThanOrEqual(4);
  const filters = page.getByRole('group', { name: 'Filters' }).getByRole('button');
  const tops = await filters.evaluateAll((elements) => elements.map((filter) => filter.getBoundingClientRect().top));
  expect(new Set(tops).size).toBe(1);
});

test('offline, a card’s figure appears with its answer, and not before', async ({ page, context }) => {
  const card = readShippedDeck().cards.find(({ id }) => id === 'lost-request-or-lost-reply');
  await open(page, '');
  await waitForInstall(page);
  await context.setOffline(true);
  const figuresResponsePromise = page.waitForResponse(/card-figures/);
  await open(page, `cards/cram/?q=${encodeURIComponent(card?.prompt ?? '')}`);
  await figuresResponsePromise;
  const figure = currentReviewCard(page).getByRole('img', { name: /Neither caller hears anything/ });
  await expect(figure).toHaveCount(0);
  await page.getByRole('button', { name: 'Show answer' }).tap();
  await expect(figure).toBeInViewport({ ratio: 1 });
});

test('a link to the deadline setting expands it, and a skipped section links to only its own cards', async ({
  page,
}) => {
  await open(page, 'learn/5.1/');
  await page.getByText('About this module').tap();
  await page.getByRole('link', { name: 'Set a deadline' }).tap();
  await expect(page.locator('#deadline input[type=date]')).toBeInViewport();
  await open(page, 'learn/5.1/slow-or-dead/');
  await page.getByRole('button', { name: 'Skip section' }).tap();
  await page.locator('[data-summary] summary', { hasText: 'Go deeper' }).tap();
  await page.getByRole('link', { name: 'View cards' }).tap();
  const sectionCards = readShippedDeck().cards.filter(({ section }) => section === 'slow-or-dead');
  await expect(page.getByRole('list', { name: 'Cards' }).getByRole('listitem')).toHaveCount(sectionCards.length);
  await expect(page.getByRole('button', { name: 'Slow or dead', pressed: true })).toBeVisible();
});

test('on a phone, the cells of a text-heavy table are stacked, each with its column’s name', async ({ page }) => {
  await open(page, 'learn/5.1/the-silence-has-three-meanings/#errors-and-outcomes');
  const cells = page.locator('#errors-and-outcomes tbody tr').first().locator('td');
  for (const [index, name] of ['Error', 'Did it take effect?', 'What to do'].entries()) {
    await expect(cells.nth(index).getByText(name, { exact: true })).toBeVisible();
  }
  const leftEdges = await cells.evaluateAll((elements) => elements.map((cell) => cell.getBoundingClientRect().left));
  expect(leftEdges).toEqual([leftEdges[0], leftEdges[0], leftEdges[0]]);
});

test('on a laptop, the Start button stays in view below a long explanation', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await open(page, 'check/5.1/');
  await page.getByText('What it tests').click();
  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeInViewport({ ratio: 1 });
});
