/** Claiming that a round is impossible, on a phone. */
import type { Page } from '@playwright/test';
import { expect } from '../support/app-test.ts';
import { findAxeViolations } from '../support/axe.ts';
import {
  boardAction,
  findBoardLayoutIssues,
  boardMachine,
  measureTapTarget,
  tapFault,
  tapMachine,
  tapMessage,
} from '../support/board.ts';
import { pressWithKeyboard, tabTo } from '../support/keyboard.ts';
import { expectMoves, openPuzzle, openRound } from '../support/puzzle-player.ts';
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

test('with the keyboard, a learner watches the example attempt, backs out, and then picks the rule', async ({
  page,
}) => {
  await openPuzzle(page, PUZZLE_PATH);
  await pressWithKeyboard(page, buttonNamed(page, 'Impossible'));
  await expect(ruleQuestion(page)).toBeFocused();
  await pressWithKeyboard(page, buttonNamed(page, 'Watch the attempt'));
  await expect(page.getByRole('group', { name: 'Moves in this attempt' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(ruleQuestion(page)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(buttonNamed(page, 'Impossible')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(ruleQuestion(page)).toBeFocused();
  await tabTo(page, buttonNamed(page, 'A voter sticks with its first choice'));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Correct: it’s impossible' })).toBeFocused();
});

test('in a solvable round every rule is a wrong answer, the player keeps trying, and no button hints at the crash', async ({
  page,
}) => {
  await openRound(page, PUZZLE_PATH, 1);
  await buttonNamed(page, 'Impossible').dblclick();
  await expect(ruleQuestion(page)).toBeFocused();
  await buttonNamed(page, 'A voter sticks with its first choice').tap();
  await expect(verdict(page)).toBeFocused();
  await expect(verdict(page)).toHaveText(/^No, it can be done\. /);
  await buttonNamed(page, 'Keep trying').click();
  await expect(page.locator('[data-shown=true]')).toHaveCount(0);
  await tapMessage(page, 'Deliver');
  await boardAction(page, 'C times out').click();
  await expectMoves(page, 2);
  await expect(page.locator('[data-lane]', { hasText: 'Crash' })).toHaveCount(0);
  await expect(page.getByRole('main')).not.toContainText(/no longer save|kept in memory/);
  await tapFault(page, 'Crash');
  await tapMachine(page, 'B', 'Crash');
  await expect(boardMachine(page, 'B')).toHaveAttribute('data-status', 'down');
});

test('the first claim plays the example attempt before asking for the rule, while a later claim asks immediately', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPuzzle(page, PUZZLE_PATH);
  await buttonNamed(page, 'Impossible').click();
  await expect(page.getByRole('group', { name: /^Example attempt/ })).toBeFocused();
  await expect(page.getByText(/^Move \d of 8:$/)).toBeVisible();
  await expect(buttonNamed(page, 'Go to the question')).toBeInViewport({ ratio: 1 });
  await expect(ruleQuestion(page)).toBeFocused();
  await buttonNamed(page, 'Keep trying').click();
  await buttonNamed(page, 'Impossible').click();
  await expect(buttonNamed(page, 'Watch the attempt')).toBeVisible();
  await expect(buttonNamed(page, 'Go to the question')).toHaveCount(0);
});
