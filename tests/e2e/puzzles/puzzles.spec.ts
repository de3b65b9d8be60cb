/** Playing puzzles on a phone by touch. `layout/moves-in-reach.walk.spec.ts` plays every puzzle. */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import {
  boardAction,
  brokenFacts,
  waitingMessages,
  boardMachine,
  boardNode,
  findBoardLayoutIssues,
  findCoveredControls,
  measureTapTarget,
  revealMove,
  tapMessage,
} from '../support/board.ts';
import { readPuzzleRound } from '../support/course.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { makeCorrectClaim, expectMoves, openPuzzle, openRound, openRoundTool } from '../support/puzzle-player.ts';
import { buildProvenRoundGame, findSolutionTaps } from '../support/solution-taps.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ viewport: { width: 360, height: 740 } });

const dialog = (page: Page) => page.getByRole('dialog');

test('a learner solves a round by touch, and proves that another one is impossible', async ({ page }) => {
  await open(page, 'puzzles/charged-or-not/');
  await openRoundTool(page, 'Guess first');
  await page.locator('[data-option]').first().tap();
  await boardAction(page, 'pays 20').tap();
  await tapMessage(page, 'Drop');
  await expect(page.locator('[data-lost]')).toBeInViewport({ ratio: 1 });
  await buttonNamed(page, 'Keep playing').click();
  await buttonNamed(page, 'Hint').tap();
  await buttonNamed(page, 'Can I still get there?').tap();
  await dialog(page).getByRole('button', { name: 'Go back to before move 2' }).tap();
  await page.locator('[data-drawn]').click();
  await expect(page.getByText(/charged, reached/)).toBeVisible();
  await boardAction(page, 'times out').tap();
  await expect(
    page.getByRole('heading', { name: readPuzzleRound('charged-or-not', 'one-silence').outcome! }),
  ).toBeFocused();
  await expect(brokenFacts(page)).toHaveText('cannot know');

  await openRound(page, 'puzzles/charged-or-not/', 2);
  await makeCorrectClaim(page, readPuzzleRound('charged-or-not', 'a-false-yes'));
  await expect(page.getByRole('heading', { name: 'Correct: it’s impossible' })).toBeFocused();
  await page.getByText('Replay and proof').tap();
  await expect(
    page.getByRole('main').getByText(/^Your device checked all .* and the goal isn’t among them\.$/),
  ).toBeVisible();
});

test('however many messages are in flight, they share one row, and the rest are in a list', async ({ page }) => {
  await openPuzzle(page, 'puzzles/accuse-the-living/');
  const timeline = page.getByRole('group', { name: 'The run so far' });
  await boardAction(page, 'Let one tick pass').click();
  const { y, height } = (await timeline.boundingBox())!;
  for (let ticks = 0; ticks < 3; ticks++) await boardAction(page, 'Let one tick pass').click();
  await expectMoves(page, 4);
  const laterBox = (await timeline.boundingBox())!;
  expect(laterBox.y + laterBox.height).toBe(y + height);
  expect(await findCoveredControls(page)).toEqual([]);
  await buttonNamed(page, '+2 more').click();
  await dialog(page)
    .getByRole('button', { name: /from tick 0/ })
    .click();
  await expectMoves(page, 5);
});

test('on a laptop, an envelope carries its button’s number, and pointing at one highlights the other', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openPuzzle(page, 'puzzles/one-vote-each/');
  await page.keyboard.press('1');
  const button = buttonNamed(page, /^A’s request for a vote in term 1 reaches C/);
  // The digit is generated content, which the browser returns in quotation marks.
  const quotedDigit = await button.locator('kbd').evaluate((key) => getComputedStyle(key, '::before').content);
  const badge = page.locator(`[data-badge=${quotedDigit}]`);
  await button.hover();
  await expect(badge).toHaveAttribute('data-pointed', 'true');
  await badge.hover();
  await expect(button).toHaveAttribute('data-pointed', 'true');
  await badge.click();
  await expect(boardMachine(page, 'C')).toContainText('voted for A');
});

test('a double tap on a message delivers only that one, while each tap on an action counts', async ({ page }) => {
  await openPuzzle(page, 'puzzles/accuse-the-living/');
  await waitingMessages(page).first().dblclick();
  await expectMoves(page, 1);
  await boardAction(page, 'Let one tick pass').dblclick();
  await expectMoves(page, 3);
});

test('a long opening is shown from its start, and the history then follows the latest move', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openPuzzle(page, 'puzzles/new-then-old/');
  const scrollHint = page.getByText(/^[↑↓] scroll/);
  await expect(scrollHint).toHaveText('↓ scroll for later moves');
  await waitingMessages(page).first().click();
  await expect(scrollHint).toHaveText('↑ scroll for earlier moves');
  await page
    .getByRole('group', { name: 'The run so far' })
    .evaluate((moveHistory) => moveHistory.scrollBy(0, -moveHistory.scrollHeight));
  await expect(scrollHint).toHaveCount(0);
});

test('once the replicas are placed, the targets and the choices of W and R are in view', async ({ page }) => {
  await openPuzzle(page, 'puzzles/where-to-lead/');
  await expect(page.getByText(/reads ≤ 100 ms$/)).toBeVisible();
  await boardNode(page, 'Virginia').click();
  for (const site of ['California', 'Ireland']) await boardNode(page, site).click();
  const goal = page.getByRole('region', { name: 'Goal' });
  for (const target of ['reads ≤ 100 ms (now 74+)', 'writes ≤ 150 ms (now 74+)']) {
    await expect(goal.getByText(target).first()).toBeInViewport({ ratio: 1 });
  }
  const choices = page.locator('[data-makes]');
  await expect(choices).toContainText(['W = 1', 'W = 2', 'W = 3']);
  await expect(page.locator('[data-caption]')).toContainText('should a write wait for?');
  for (const choice of await choices.all()) expect((await measureTapTarget(choice)).isInView).toBe(true);
  await choices.last().tap();
  await expect(choices).toContainText(['R = 1', 'R = 2', 'R = 3']);
  await expect(page.locator('[data-caption]')).toContainText('should a read wait for?');
});

test('all logs and the selected server’s moves stay in view, and a forbidden move says why', async ({ page }) => {
  await openRound(page, 'puzzles/committed-and-gone/', 1);
  for (const label of ['S3: win term 2 with S2’s', 'S3: append', 'S1: win term 3 with S2’s', 'S1: copy entry to S2']) {
    await boardNode(page, label.slice(0, 2)).click();
    await boardAction(page, label).click();
    for (const element of await page.locator('[data-logs], [data-opens], [data-makes]').all()) {
      expect((await measureTapTarget(element)).isInView).toBe(true);
    }
  }
  // A disabled move still responds to a tap.
  await boardAction(page, /S1: .*commit/).click({ force: true });
  await expect(page.locator('[data-caption]')).toContainText('an entry from its own term');
  await expectMoves(page, 4);
});

test('on a laptop, the history above the stage follows the latest move', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openRound(page, 'puzzles/committed-and-gone/', 1);
  const round = readPuzzleRound('committed-and-gone', 'own-term-first');
  const click = (button: Locator): Promise<void> => button.click();
  for (const [index, { moves }] of findSolutionTaps(buildProvenRoundGame(round), round).entries()) {
    await click(await revealMove(page, `[data-makes="${moves[0]}"]`, click));
    await expectMoves(page, index + 1);
  }
  const labels = page.getByRole('complementary', { name: 'Messages over time' }).locator('svg text');
  await expect(labels.last()).toBeInViewport({ ratio: 0.9 });
  await expect(labels.first()).not.toBeInViewport();
});

test('when two messages were sent together, a tap delivers the envelope that it touches', async ({ page }) => {
  await openPuzzle(page, 'puzzles/one-vote-each/');
  await boardAction(page, 'B times out').click();
  await page.locator('[data-drawn="2"]').click({ position: { x: 30, y: 25 } });
  await expect(boardMachine(page, 'A')).toContainText('voted for B');
  await expect(boardMachine(page, 'C')).not.toContainText('voted for B');
});

const smallPhones = [
  [568, 320],
  [640, 360],
  [320, 568],
] as const;
for (const [[width, height], details] of tagWalkCases(smallPhones, () => ['small phone'])) {
  test(`at ${width} × ${height}, a dead end’s explanation and buttons are all in view`, details, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openRound(page, 'puzzles/two-primaries/', 1);
    await buttonNamed(page, /accept request.* reaches B\./).click();
    await expect(page.locator('[data-lost]')).toBeInViewport({ ratio: 1 });
    expect((await measureTapTarget(page.locator('[data-lost]'))).isInView).toBe(true);
    expect(await findCoveredControls(page)).toEqual([]);
    expect(await findBoardLayoutIssues(page)).toEqual([]);
  });
}

test('screen-reader text stays hidden while a machine is being pressed', async ({ page }) => {
  await open(page, 'puzzles/charged-or-not/');
  const screenReaderText = boardMachine(page, 'Customer').locator('.hidden-text');
  const devTools = await page.context().newCDPSession(page);
  await screenReaderText.waitFor({ state: 'attached' });
  await devTools.send('DOM.enable');
  await devTools.send('CSS.enable');
  const { root } = await devTools.send('DOM.getDocument');
  const { nodeId } = await devTools.send('DOM.querySelector', {
    nodeId: root.nodeId,
    selector: '[data-machine] .hidden-text',
  });
  await devTools.send('CSS.forcePseudoState', { nodeId, forcedPseudoClasses: ['active'] });
  await expect(screenReaderText).toHaveCSS('clip-path', 'inset(50%)');
});
