/** Claiming that a round is impossible, on a phone. */
import type { Page } from '@playwright/test';
import { expect } from '../support/app-test.ts';
import { findAxeViolations } from '../support/axe.ts';
import { boardAction, findBoardLayoutIssues, boardMachine, measureTapTarget } from '../support/board.ts';
import { expectMoves, openPuzzle } from '../support/puzzle-player.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

const PUZZLE_PATH = 'puzzles/one-vote-each/';
const ruleQuestion = (page: Page) => page.locator('p', { hasText: 'Which rule stands in the way?' });
const verdict = (page: Page) => page.locator('[data-verdict] p');

test('picking the wrong rule leads back to the player’s position, and after a reload the correct rule counts as solved with help', async ({
  page,
}) => {
  await openPuzzle(page, PUZZLE_PATH);
  await boardAction(page, 'B times out').click();
  await buttonNamed(page, 'Impossible').click();
  await expect(ruleQuestion(page)).toBeFocused();
  expect(await findBoardLayoutIssues(page)).toEqual([]);
  for (const target of await page.locator('[data-option]').all()) {
    expect((await measureTapTarget(target)).isInView).toBe(true);
  }
  expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);

  await buttonNamed(page, 'Timing out starts a server’s next term').dblclick();
  await expect(verdict(page)).toBeFocused();
  await expect(verdict(page)).toHaveText(/^That’s not the obstacle\. If a server hasn’t heard/);
  await buttonNamed(page, 'Back to the board').click();
  await expect(boardMachine(page, 'B')).toContainText('voted for B');

  await openPuzzle(page, PUZZLE_PATH);
  await expectMoves(page, 1);
  await buttonNamed(page, 'Impossible').click();
  await buttonNamed(page, 'A voter sticks with its first choice').tap();
  await expect(page.getByRole('heading', { name: 'Correct (with help): it’s impossible' })).toBeFocused();
});

test('a double click on Impossible plays the example attempt, and the button that skips it is in view', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPuzzle(page, PUZZLE_PATH);
  await buttonNamed(page, 'Impossible').dblclick();
  await expect(page.getByRole('group', { name: /^Example attempt/ })).toBeFocused();
  await expect(buttonNamed(page, 'Go to the question')).toBeInViewport({ ratio: 1 });
});
