/** A puzzle on a phone by touch, and with the keyboard alone. The long tests play all of them. */
import type { Page } from '@playwright/test';
import { expect, open, test } from './support/app-test.ts';
import {
  action,
  brokenFacts,
  waitingMessages,
  machine,
  node,
  reachOf,
  tapMachine,
  tapMessage,
} from './support/board.ts';
import { roundOf } from './support/course.ts';
import { button } from './support/own-cards.ts';
import { claimRightly, expectMoves, openPuzzle, openRound } from './support/puzzle-player.ts';

test.use({ viewport: { width: 360, height: 740 } });

const dialog = (page: Page) => page.getByRole('dialog');

test('a learner solves a round by touch, and proves that another one is impossible', async ({ page }) => {
  await open(page, 'puzzles/charged-or-not/');
  await button(page, /^Guess first/).tap();
  await page.locator('[data-option]').first().tap();
  await button(page, 'Start').click();
  await action(page, 'pays 20').tap();
  await tapMessage(page, 'Drop');
  await expect(page.locator('[data-lost]')).toBeInViewport({ ratio: 1 });
  await button(page, 'Keep playing').click();
  await button(page, 'Hint').tap();
  await button(page, 'Can I still get there?').tap();
  await dialog(page).getByRole('button', { name: 'Go back to before move 2' }).tap();
  await page.locator('[data-drawn]').click();
  await expect(page.getByText(/charged, reached/)).toBeVisible();
  await action(page, 'times out').tap();
  await expect(page.getByRole('heading', { name: roundOf('charged-or-not', 'one-silence').outcome! })).toBeFocused();
  await expect(brokenFacts(page)).toHaveText('cannot know');

  await openRound(page, 'puzzles/charged-or-not/', 2);
  await claimRightly(page, roundOf('charged-or-not', 'a-false-yes'));
  await expect(page.getByRole('heading', { name: 'Correct: it’s impossible' })).toBeFocused();
  await page.getByText('Replay and proof').tap();
  await expect(
    page.getByRole('main').getByText(/^Your device checked all .* and the goal isn’t among them\.$/),
  ).toBeVisible();
});

test('in a short window, the goal folds to what is still missing, opens with a tap, and unfolds when there is room', async ({
  page,
}) => {
  // In a shorter window, the whole page scrolls instead.
  await page.setViewportSize({ width: 320, height: 640 });
  await openPuzzle(page, 'puzzles/where-to-lead/');
  const goal = page.getByRole('region', { name: 'Goal' });
  const whole = goal.locator('p', { hasText: /^Get median reads/ });
  await tapMachine(page, 'Virginia', 'Put the leader here');
  await tapMachine(page, 'Ireland', 'Put a replica here');
  const opener = goal.getByRole('button', { name: /^Remaining goals: ○ reads .*○ writes/ });
  // The folded sentence is clipped instead of removed, so that it can keep the focus.
  await expect(whole).toHaveCSS('clip-path', 'inset(50%)');
  await opener.tap();
  await expect(whole).toBeInViewport({ ratio: 1 });
  await expect(whole).toHaveCSS('clip-path', 'none');
  await button(page, 'Undo').tap();
  await button(page, 'Undo').tap();
  await expect(goal.getByRole('button')).toHaveCount(0);
  await expect(whole).toBeInViewport({ ratio: 1 });
  await expect(whole).toHaveCSS('clip-path', 'none');
});

test('a message that is delivered is seen to travel to its receiver on the stage, unless the learner prefers reduced motion', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  // Animations stand still, so that the test can look at any moment of them.
  const devTools = await page.context().newCDPSession(page);
  await openPuzzle(page, 'puzzles/three-terms-for-nothing/');
  await tapMachine(page, 'A', /timer runs out/);
  const inbox = page.locator('[data-inbox=C]');
  await inbox.click({ trial: true });
  await devTools.send('Animation.setPlaybackRate', { playbackRate: 0 });
  await inbox.dispatchEvent('click');
  const flight = page.locator('[data-flight=arrives]');
  const middleAt = (ms: number) =>
    flight.evaluate((element, time) => {
      for (const animation of element.getAnimations()) animation.currentTime = time;
      const { top, bottom } = element.getBoundingClientRect();
      return (top + bottom) / 2;
    }, ms);
  const receiver = (await reachOf(node(page, 'C'))).y;
  expect(receiver - (await middleAt(0))).toBeGreaterThan(44);
  await expect(flight).toHaveCSS('opacity', '1');
  expect(Math.abs(receiver - (await middleAt(199)))).toBeLessThan(10);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(flight).toHaveCSS('opacity', '0');
});

test('a double tap on a message delivers only that one, while each tap on an action counts', async ({ page }) => {
  await openPuzzle(page, 'puzzles/accuse-the-living/');
  await waitingMessages(page).first().dblclick();
  await expectMoves(page, 1);
  await action(page, 'Let one tick pass').dblclick();
  await expectMoves(page, 3);
});

test('the past says that there is more above, until its beginning is in view', async ({ page }) => {
  await openPuzzle(page, 'puzzles/new-then-old/');
  const more = page.getByText('scroll for earlier moves');
  await expect(more).toBeVisible();
  await page.getByRole('group', { name: 'The run so far' }).evaluate((past) => past.scrollBy(0, -past.scrollHeight));
  await expect(more).toHaveCount(0);
});

for (const puzzle of ['new-then-old', 'stuck-in-doubt', 'a-write-too-late', 'accuse-the-living'])
  test(`${puzzle} opens with its whole story and the offer of a guess`, async ({ page }) => {
    await open(page, `puzzles/${puzzle}/`);
    await expect(page.getByRole('note', { name: 'The story' })).toBeInViewport({ ratio: 1 });
    for (const name of [/^Guess first/, 'Start']) expect((await reachOf(button(page, name))).isInView).toBe(true);
  });

test('once the replicas are placed, the targets and the choices of W and R are in view', async ({ page }) => {
  await openPuzzle(page, 'puzzles/where-to-lead/');
  await tapMachine(page, 'Virginia', 'Put the leader here');
  for (const site of ['California', 'Ireland']) await tapMachine(page, site, 'Put a replica here');
  const goal = page.getByRole('region', { name: 'Goal' });
  for (const target of ['reads ≤ 100 ms (now 74+)', 'writes ≤ 150 ms (now 74+)'])
    await expect(goal.getByText(target).first()).toBeInViewport({ ratio: 1 });
  const choices = machine(page, 'Virginia').locator('[data-makes]');
  await expect(choices).toHaveText(['W = 1', 'W = 2', 'W = 3']);
  for (const choice of await choices.all()) expect((await reachOf(choice)).isInView).toBe(true);
  await choices.last().tap();
  await expect(choices).toHaveText(['R = 1', 'R = 2', 'R = 3']);
});

test('all logs stay in view while a move is chosen', async ({ page }) => {
  await openRound(page, 'puzzles/committed-and-gone/', 1);
  const moves = [
    ['S3', 'Win term 2 with S2’s vote'],
    ['S3', 'Append an entry'],
    ['S1', 'Win term 3 with S2’s vote'],
    ['S1', 'Copy entry to S2'],
  ] as const;
  for (const [name, verb] of moves) {
    await tapMachine(page, name, verb);
    await page.locator('[data-menu]').waitFor();
    expect((await reachOf(page.locator('[data-logs]'))).isInView).toBe(true);
    for (const server of ['S1', 'S2', 'S3']) expect((await reachOf(node(page, server))).isInView).toBe(true);
    for (const move of await page.locator('[data-menu] [data-makes]').all())
      expect((await reachOf(move)).isInView).toBe(true);
    await node(page, name).tap();
  }
});

test('the winning board of figure 8 shows each log once, so that none looks empty', async ({ page }) => {
  await openRound(page, 'puzzles/committed-and-gone/', 2);
  for (const name of [/^S1 copies .*S2/, /^S1 declares/, /^S3 wins .*S2/, /^S3 appends/, /^S3 copies .*S2/])
    await page.getByRole('group', { name: 'Possible moves' }).getByRole('button', { name }).first().press('Enter');
  await expect(page.getByText(/^committed entry 1, of term 1, is only on S1/)).toBeVisible();
  await expect(page.locator('[data-marked=broken]').first()).toBeVisible();
  await expect(page.locator('[data-cell^="log of"]')).toHaveCount(0);
});

test('the words for screen readers stay hidden while a finger rests on a machine', async ({ page }) => {
  await open(page, 'puzzles/charged-or-not/');
  const words = machine(page, 'Customer').locator('.hidden-text');
  const devTools = await page.context().newCDPSession(page);
  await words.waitFor({ state: 'attached' });
  await devTools.send('DOM.enable');
  await devTools.send('CSS.enable');
  const { root } = await devTools.send('DOM.getDocument');
  const { nodeId } = await devTools.send('DOM.querySelector', {
    nodeId: root.nodeId,
    selector: '[data-machine] .hidden-text',
  });
  await devTools.send('CSS.forcePseudoState', { nodeId, forcedPseudoClasses: ['active'] });
  await expect(words).toHaveCSS('clip-path', 'inset(50%)');
});
