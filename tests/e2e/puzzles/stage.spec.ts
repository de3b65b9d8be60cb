/** The board with large text, on short screens and with a screen reader, in a puzzle and in a lesson. */
import { expectMoves, openPuzzle, startRound } from '../support/puzzle-player.ts';
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { boardAction, findBoardLayoutIssues, measureTapTarget, measureFactsTable } from '../support/board.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';
import { waitForLayout } from '../support/frames.ts';
import { pressWithKeyboard, tabTo } from '../support/keyboard.ts';
import { openStep } from '../support/open-step.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

/** A puzzle whose board is a stage rather than a timeline. */
const STAGE_PUZZLE_PATH = 'puzzles/three-terms-for-nothing/';

const moveList = (page: Page) => page.getByRole('group', { name: 'Possible moves' });
const setLargestText = (page: Page) => page.evaluate(() => (document.documentElement.dataset['text'] = 'larger'));

test('the table of facts stays in place from move to move, and its text grows with the text size', async ({ page }) => {
  await openPuzzle(page, STAGE_PUZZLE_PATH);
  const table = page.getByRole('table', { name: 'Server state' });
  const measureTable = async () => [await table.boundingBox(), await measureFactsTable(page)];
  const layoutBefore = await measureTable();
  await boardAction(page, 'A’s election timer').click();
  await buttonNamed(page, /reaches B\./).click();
  const vote = table.locator('[data-cell="voted for of B"] [data-tag]');
  await expect(vote).toContainText('A');
  expect(await measureTable()).toEqual(layoutBefore);
  await expect(vote).toHaveCSS('font-size', '13px');
  // Saving the first move marks the learner as returning, which would reset the text size.
  await expect(page.locator('html')).toHaveAttribute('data-returning');
  await setLargestText(page);
  await page.setViewportSize({ width: 320, height: 568 });
  await expect(vote).toHaveCSS('font-size', '17.0625px');
  await expect.poll(() => findBoardLayoutIssues(page)).toEqual([]);
});

// The long suite runs this test in portrait, and the next one in landscape.
const smallestPhones = [
  { width: 320, height: 568 },
  { width: 568, height: 320 },
];
for (const [viewport, details] of tagWalkCases(smallestPhones, () => ['phone'])) {
  test(
    `at ${viewport.width} px with the largest text, a puzzle opens on its goal and scrolls only as a whole`,
    details,
    async ({ page }) => {
      await page.setViewportSize(viewport);
      await open(page, 'puzzles/reading-the-past/');
      // Wait for the log first, because applying its settings would reset the text size.
      await page.locator('[data-board]').waitFor();
      await setLargestText(page);
      await waitForLayout(page);
      await buttonNamed(page, 'Start').waitFor();
      expect((await measureTapTarget(page.locator('[data-goal] > p'))).isInView).toBe(true);
      for (const element of [page.locator('[data-board]'), page.getByRole('note', { name: 'Situation' })]) {
        expect(await element.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBeLessThan(2);
      }
      await startRound(page);
      await boardAction(page, /writes/i).click();
      await expect.poll(() => findBoardLayoutIssues(page)).toEqual([]);
    },
  );
}

const phones = [...smallestPhones.toReversed(), { width: 360, height: 740 }];
for (const [{ width, height }, details] of tagWalkCases(phones, () => ['phone'])) {
  test(
    `at ${width} px with the largest text, the servers below the goal are in view, and the buttons can be scrolled to`,
    details,
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await openPuzzle(page, 'puzzles/one-vote-each/');
      await setLargestText(page);
      await startRound(page);
      for (const name of ['A', 'B', 'C']) {
        const laneName = page.locator('[data-timeline] > :first-child').getByText(name);
        await expect.poll(async () => (await measureTapTarget(laneName)).isInView).toBe(true);
      }
      for (const name of ['Impossible', 'Hint']) await buttonNamed(page, name).click({ trial: true });
    },
  );
}

test('with the largest text, four facts about one machine leave space for the timeline', async ({ page }) => {
  await openPuzzle(page, 'puzzles/one-pod-twice/');
  await setLargestText(page);
  await startRound(page);
  // The text in the "Now" strip only grows once the timeline has measured its available space again.
  await expect(page.getByRole('group', { name: 'Now' })).toHaveCSS('font-size', /^15/);
  expect((await page.getByRole('group', { name: 'The run so far' }).boundingBox())!.height).toBeGreaterThan(110);
  expect((await measureTapTarget(page.locator('[data-caption]'))).isInView).toBe(true);
});

async function expectMovesBesideBoard(page: Page): Promise<void> {
  await tabTo(page, moveList(page).getByRole('button').first());
  await expect(moveList(page)).toBeInViewport({ ratio: 1 });
  expect((await measureTapTarget(moveList(page).locator(':focus'))).isInView).toBe(true);
  const pictureBox = (await page.locator('[data-diagram]').boundingBox())!;
  expect((await moveList(page).boundingBox())!.x).toBeGreaterThan(pictureBox.x + pictureBox.width);
}

test('on a laptop, the moves are beside the picture in a lesson and in both kinds of puzzle', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openStep(page, 'move');
  await expectMovesBesideBoard(page);
  await openPuzzle(page, 'puzzles/one-vote-each/');
  await expectMovesBesideBoard(page);
  await openPuzzle(page, STAGE_PUZZLE_PATH);
  await expectMovesBesideBoard(page);
});

test('a move suggested by a hint gets the focus, by touch and by keyboard', async ({ page }) => {
  await openPuzzle(page, 'puzzles/reading-the-past/');
  const focusedMove = moveList(page).locator('button:focus');
  await buttonNamed(page, 'Hint').tap();
  await buttonNamed(page, 'Show me one move').tap();
  await expect(focusedMove).toHaveCount(1);
  expect((await measureTapTarget(page.locator('[data-shown=true]'))).isInView).toBe(true);
  await pressWithKeyboard(page, buttonNamed(page, 'Hint'));
  await expect(page.getByRole('heading', { name: 'Hints' })).toBeFocused();
  await pressWithKeyboard(page, buttonNamed(page, 'Show me one move'));
  await expect(focusedMove).toHaveCount(1);
  expect((await measureTapTarget(focusedMove)).isInView).toBe(true);
  await expectAnnounced(page, `A good next move: ${await focusedMove.evaluate(({ dataset }) => dataset['sentence'])}.`);
  await page.keyboard.press('Enter');
  await expectMoves(page, 1);
});
