/** The board with large text, on short screens and by ear, in a puzzle and in a lesson. */
import { expectMoves, openPuzzle, startRound } from '../support/puzzle-player.ts';
import type { Page } from '@playwright/test';
import type { Step } from '#content/lessons/step.ts';
import { expect, open } from '../support/app-test.ts';
import { boardAction, findBoardLayoutIssues, measureTapTarget, measureFactsTable } from '../support/board.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';
import { pressWithKeyboard, tabTo } from '../support/keyboard.ts';
import { openStep } from '../support/open-step.ts';
import { stepVerdict } from '../support/steps.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

const ON_STAGE = 'puzzles/three-terms-for-nothing/';

const moves = (page: Page) => page.getByRole('group', { name: 'Possible moves' });
const useLargestText = (page: Page) => page.evaluate(() => (document.documentElement.dataset['text'] = 'larger'));

test('the table of facts stays in its place from move to move, and its words grow with the text', async ({ page }) => {
  await openPuzzle(page, ON_STAGE);
  const table = page.getByRole('table', { name: 'Server state' });
  const place = async () => [await table.boundingBox(), await measureFactsTable(page)];
  const before = await place();
  await boardAction(page, 'A’s election timer').click();
  await page.locator('[data-inbox=B]').click();
  const vote = table.locator('[data-cell="voted for of B"] [data-tag]');
  await expect(vote).toContainText('A');
  expect(await place()).toEqual(before);
  await expect(vote).toHaveCSS('font-size', '13px');
  await useLargestText(page);
  await page.setViewportSize({ width: 320, height: 568 });
  await expect(vote).toHaveCSS('font-size', '17.0625px');
  await expect.poll(() => findBoardLayoutIssues(page)).toEqual([]);
});

for (const viewport of [
  { width: 320, height: 568 },
  { width: 568, height: 320 },
]) {
  test(`at ${viewport.width} px with the largest text, a puzzle opens on its goal and scrolls only as a whole`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await open(page, 'puzzles/reading-the-past/');
    await useLargestText(page);
    await page.locator('[data-board]').waitFor();
    expect((await measureTapTarget(page.locator('[data-goal] > p'))).isInView).toBe(true);
    for (const part of [page.locator('[data-table]'), page.getByRole('note', { name: 'Situation' })]) {
      expect(await part.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBeLessThan(2);
    }
    await startRound(page);
    await boardAction(page, /writes/i).click();
    await expect.poll(() => findBoardLayoutIssues(page)).toEqual([]);
  });
}

for (const [width, height] of [
  [360, 740],
  [320, 568],
  [568, 320],
] as const) {
  test(`at ${width} px with the largest text, the servers below the goal are in view, and upright the buttons too`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openPuzzle(page, 'puzzles/one-vote-each/');
    await useLargestText(page);
    await startRound(page);
    const buttons = height > width ? [buttonNamed(page, 'Impossible')] : [];
    for (const part of [
      ...['A', 'B', 'C'].map((name) => page.locator('[data-timeline] > :first-child').getByText(name)),
      ...buttons,
    ]) {
      await expect.poll(async () => (await measureTapTarget(part)).isInView).toBe(true);
    }
  });
}

test('with the largest text, four facts about one machine leave room for the timeline', async ({ page }) => {
  await openPuzzle(page, 'puzzles/one-pod-twice/');
  await useLargestText(page);
  await startRound(page);
  // The strip's letters only grow once the timeline has measured its room again.
  await expect(page.getByRole('group', { name: 'Now' })).toHaveCSS('font-size', /^15/);
  expect((await page.getByRole('group', { name: 'The run so far' }).boundingBox())!.height).toBeGreaterThan(110);
  expect((await measureTapTarget(page.locator('[data-caption]'))).isInView).toBe(true);
});

async function expectMovesBesideBoard(page: Page): Promise<void> {
  await tabTo(page, moves(page).getByRole('button').first());
  await expect(moves(page)).toBeInViewport({ ratio: 1 });
  expect((await measureTapTarget(moves(page).locator(':focus'))).isInView).toBe(true);
  const list = (await moves(page).boundingBox())!;
  for (const part of await page.locator('[data-board] > :is([data-stage], [data-timeline], table)').all()) {
    const { x, y, width, height } = (await part.boundingBox())!;
    expect(list.x >= x + width || list.x + list.width <= x || list.y >= y + height, 'the list is beside or below').toBe(
      true,
    );
  }
}

test('on a laptop, the list of moves leaves the board in view in a lesson and in both kinds of puzzle', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openStep(page, 'move');
  await expectMovesBesideBoard(page);
  await openPuzzle(page, 'puzzles/one-vote-each/');
  await expectMovesBesideBoard(page);
  await openPuzzle(page, ON_STAGE);
  await expectMovesBesideBoard(page);
});

test('the list of moves has no bullets, on which Orca would lose the focus', async ({ page }) => {
  await openPuzzle(page, 'puzzles/one-vote-each/');
  await expect(moves(page).getByRole('listitem').first()).toHaveCSS('list-style-type', 'none');
});

test('a move that a hint shows has the focus, and the list covers the board only for the keyboard', async ({
  page,
}) => {
  await openPuzzle(page, 'puzzles/reading-the-past/');
  const focused = moves(page).locator('button:focus');
  await buttonNamed(page, 'Hint').tap();
  await buttonNamed(page, 'Show me one move').tap();
  await expect(focused).toHaveCount(1);
  expect((await measureTapTarget(page.locator('[data-shown=true]'))).isInView).toBe(true);
  await pressWithKeyboard(page, buttonNamed(page, 'Hint'));
  await expect(page.getByRole('heading', { name: 'Hints' })).toBeFocused();
  await pressWithKeyboard(page, buttonNamed(page, 'Show me one move'));
  await expect(focused).toHaveCount(1);
  expect((await measureTapTarget(focused)).isInView).toBe(true);
  await expectAnnounced(
    page,
    `A good next move: ${await focused.evaluate(({ firstChild }) => firstChild?.textContent)}.`,
  );
  await page.keyboard.press('Enter');
  await expectMoves(page, 1);
});

test('a lesson says what each move did and which move is selected then, and tells no listener to tap', async ({
  page,
}) => {
  const solutionOf = ({ ask }: Step) => (ask?.kind === 'move' ? (ask.solution ?? []) : []);
  const solution = solutionOf(await openStep(page, (step) => solutionOf(step).length > 1));
  expect(await page.locator('[data-step]').ariaSnapshot()).not.toMatch(/\btap\b/i);
  const status = page.locator('[role=status][aria-live]');
  for (const [made, { sentence }] of solution.entries()) {
    const saidBefore = (await status.textContent()) ?? '';
    await tabTo(page, moves(page).getByRole('button', { name: sentence }).first());
    await page.keyboard.press('Enter');
    await expect(status).not.toHaveText(saidBefore);
    if (made === solution.length - 1) break;
    const selected = await moves(page)
      .locator(':focus')
      .evaluate(({ firstChild }) => firstChild?.textContent);
    await expectAnnounced(page, `. Now selected: ${selected}.`);
  }
  await expect(stepVerdict(page)).toBeFocused();
  await expect(status).not.toContainText('Now selected');
});
