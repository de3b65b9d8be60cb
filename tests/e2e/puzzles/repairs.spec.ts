/** A puzzle's final "Fix" round, on a phone. */
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { brokenFacts } from '../support/board.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 } });

async function openRoundByName(page: Page, puzzleId: string, roundName: string): Promise<void> {
  await open(page, `puzzles/${puzzleId}/`);
  await buttonNamed(page, 'Story').tap();
  await page.getByRole('dialog').getByRole('button', { name: roundName }).tap();
}

test('a learner sees one fix broken, finds one that works, and is led on to the day’s next task', async ({ page }) => {
  await openRoundByName(page, 'charged-twice', 'Fix');
  await page.getByRole('switch', { name: /order number/ }).check();
  await buttonNamed(page, 'Test my fix').tap();
  await expect(page.getByRole('heading', { name: 'The solver breaks it in 5 moves' })).toBeFocused();
  await expect(brokenFacts(page)).toHaveText('charges: 20, 20', { timeout: 30_000 });
  await buttonNamed(page, 'Change your fix').tap();
  await page.getByRole('switch', { name: /^Reject orders/ }).check();
  await buttonNamed(page, 'Test my fix').tap();
  await expect(page.getByRole('heading', { name: 'This fix works' })).toBeFocused();
  await expect(page.getByText(/^It costs 3, and nothing cheaper works/)).toBeInViewport();
  await page.locator('summary', { hasText: 'Proof and its limits' }).tap();
  await page
    .getByRole('main')
    .getByText(/^Your device checked all .* and the failure isn’t among them\.$/)
    .waitFor();
  await expect(page.locator('a[data-primary]')).toHaveAttribute('href', /\/(learn|review)\//);
});

test('the hint above the history only says what a crash erased once that has scrolled off the top', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openRoundByName(page, 'a-write-too-late', 'Fix');
  await page.getByRole('switch', { name: /^The store rejects a token/ }).check();
  await buttonNamed(page, 'Test my fix').tap();
  const moveHistory = page.getByRole('group', { name: 'The moves so far' });
  const erasure = moveHistory.locator('text', { hasText: 'forgets' });
  const scrollHint = page.getByText(/^↑/);
  await moveHistory.scrollIntoViewIfNeeded();
  await expect(erasure).toBeInViewport();
  await expect(scrollHint).toHaveText('↑ scroll for earlier moves');
  await moveHistory.evaluate((element) => element.style.setProperty('flex', '0 0 5.5rem'));
  await expect(scrollHint).toHaveText(/^↑ Store: forgets/);
  // The erasure is out of view again, but this time below the visible part.
  await moveHistory.evaluate((element) => element.scrollBy(0, -element.scrollHeight / 2));
  await expect(erasure).not.toBeInViewport();
  await expect(scrollHint).toHaveText('↑ scroll for earlier moves');
});
