/** Settings and Flashcards stay lean on a phone, and a card's figure comes without a network. */
import { hasAdditions } from '#tests/support/pinned-course.ts';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { readShippedDeck } from '../support/course.ts';
import { currentReviewCard } from '../support/learner.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

test('Settings has at most 150 words while its folds are closed', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, 'you/settings/');
  await expect(page.getByText('Deadline', { exact: true })).toBeVisible();
  await expect(page.getByText('Saved answers and changes')).toBeAttached();
  const words = (await page.locator('main').innerText()).match(/\S*[\p{L}\d]\S*/gu) ?? [];
  console.log(`Settings has ${words.length} words.`);
  expect(words.length).toBeLessThanOrEqual(150);
});

test('the first screen of all cards has one row of filters and at least four whole cards', async ({ page }) => {
  test.skip(hasAdditions(), 'This budget is for the course without added content.');
  await open(page, 'cards/?all');
  const cards = page.getByRole('list', { name: 'Cards' }).getByRole('listitem');
  await expect(cards.nth(3)).toBeInViewport({ ratio: 1 });
  const uncovered = await cards.evaluateAll(
    (all) =>
      all.filter((card) => {
        const { left, bottom } = card.getBoundingClientRect();
        return card.contains(document.elementFromPoint(left + 40, bottom - 2));
      }).length,
  );
  console.log(`The first screen of all cards has ${uncovered} cards.`);
  expect(uncovered).toBeGreaterThanOrEqual(4);
  const filters = page.getByRole('group', { name: 'Filters' }).getByRole('button');
  const tops = await filters.evaluateAll((all) => all.map((filter) => filter.getBoundingClientRect().top));
  expect(new Set(tops).size).toBe(1);
});

test('offline, the figure of a card comes with its answer, and not before', async ({ page, context }) => {
  const card = readShippedDeck().cards.find(({ id }) => id === 'lost-request-or-lost-reply');
  await open(page, '');
  await waitForInstall(page);
  await context.setOffline(true);
  const loaded = page.waitForResponse(/card-figures/);
  await open(page, `cards/cram/?q=${encodeURIComponent(card?.prompt ?? '')}`);
  await loaded;
  const figure = currentReviewCard(page).getByRole('img', { name: /Neither caller hears anything/ });
  await expect(figure).toHaveCount(0);
  await page.getByRole('button', { name: 'Show answer' }).tap();
  await expect(figure).toBeInViewport({ ratio: 1 });
});

test('a link to the deadline unfolds it, and a skipped section leads to its own cards only', async ({ page }) => {
  await open(page, 'learn/5.1/');
  await page.getByText('Cards and printing').tap();
  await page.getByRole('link', { name: 'Set a deadline' }).tap();
  await expect(page.locator('#deadline input[type=date]')).toBeInViewport();
  await open(page, 'learn/5.1/slow-or-dead/');
  await page.getByRole('button', { name: 'Skip section' }).tap();
  await page.locator('[data-summary] summary', { hasText: 'Go deeper' }).tap();
  await page.getByRole('link', { name: 'View cards' }).tap();
  const own = readShippedDeck().cards.filter(({ section }) => section === 'slow-or-dead');
  await expect(page.getByRole('list', { name: 'Cards' }).getByRole('listitem')).toHaveCount(own.length);
  await expect(page.getByRole('button', { name: 'Slow or dead', pressed: true })).toBeVisible();
});

test('on a phone, the cells of a wordy table stand below each other with the names of their columns', async ({
  page,
}) => {
  await open(page, 'learn/5.1/the-silence-has-three-meanings/#errors-and-outcomes');
  const cells = page.locator('#errors-and-outcomes tbody tr').first().locator('td');
  for (const [index, name] of ['Error', 'Did it take effect?', 'What to do'].entries()) {
    await expect(cells.nth(index).getByText(name, { exact: true })).toBeVisible();
  }
  const lefts = await cells.evaluateAll((all) => all.map((cell) => cell.getBoundingClientRect().left));
  expect(lefts).toEqual([lefts[0], lefts[0], lefts[0]]);
});

test('on a laptop, the way on stays in view below a long explanation', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await open(page, 'check/5.1/');
  await page.getByText('What it tests').click();
  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeInViewport({ ratio: 1 });
});
