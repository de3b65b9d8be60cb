/** A puzzle on a phone by touch, and with the keyboard alone. The long tests play all of them. */
import type { Page } from '@playwright/test';
import { expect, open, test } from './support/app-test.ts';
import { brokenFacts, waitingMessages, machine, node, reachOf, tapMachine, tapMessage } from './support/board.ts';
import { roundOf } from './support/course.ts';
import { button } from './support/own-cards.ts';
import { claimRightly, expectMoves, openRound } from './support/puzzle-player.ts';

test.use({ viewport: { width: 360, height: 740 } });

const dialog = (page: Page) => page.getByRole('dialog');

test('a learner solves a round by touch, and proves that another one is impossible', async ({ page }) => {
  await open(page, 'puzzles/charged-or-not/');
  await button(page, /^Guess first/).tap();
  await page.getByRole('radio').first().check();
  await button(page, 'Lock in my guess').tap();
  await tapMachine(page, 'Customer', 'Pays 20');
  await tapMessage(page, 'Drop');
  await button(page, 'Hint').tap();
  await button(page, 'Can I still get there?').tap();
  await dialog(page).getByRole('button', { name: 'Go back to before move 2' }).tap();
  await tapMessage(page, 'Deliver');
  await expect(page.getByText('customer charged, reached')).toBeVisible();
  await tapMachine(page, 'Customer', /times out/);
  await expect(page.getByRole('heading', { name: 'Charged without knowing it' })).toBeFocused();
  await expect(brokenFacts(page)).toHaveText('cannot know');
  expect((await reachOf(page.getByText(/^The shop took the money/))).isInView).toBe(true);

  await open(page, 'puzzles/charged-or-not/');
  await button(page, 'Story').tap();
  await dialog(page).getByRole('button', { name: 'Round 3' }).tap();
  await expectMoves(page, 1, 1);
  await tapMessage(page, 'Drop');
  await tapMachine(page, 'Customer', /times out/);
  await tapMessage(page, 'Deliver');
  await tapMessage(page, 'Drop');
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
  await open(page, 'puzzles/where-to-lead/');
  const goal = page.getByRole('region', { name: 'Goal' });
  const whole = goal.locator('p', { hasText: /^With three replicas/ });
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
  await open(page, 'puzzles/three-terms-for-nothing/');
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

test('a double tap makes one move, even on a button that stays', async ({ page }) => {
  await open(page, 'puzzles/effect-before-cause/');
  await page.locator('[data-lane]', { hasText: 'Clock +1' }).first().dblclick();
  await expect(page.getByText('Left: 2 clock ticks')).toBeVisible();
});

test('the past says that there is more above, until its beginning is in view', async ({ page }) => {
  await open(page, 'puzzles/new-then-old/');
  const more = page.getByText('scroll for earlier moves');
  await expect(more).toBeVisible();
  await page.getByRole('group', { name: 'The run so far' }).evaluate((past) => past.scrollBy(0, -past.scrollHeight));
  await expect(more).toHaveCount(0);
});

for (const puzzle of ['new-then-old', 'stuck-in-doubt', 'a-write-too-late', 'accuse-the-living'])
  test(`${puzzle} opens with messages and its whole intro, and its buttons do not jump at the first tap`, async ({
    page,
  }) => {
    await open(page, `puzzles/${puzzle}/`);
    await expect(page.getByRole('note', { name: 'The story' })).toBeInViewport({ ratio: 1 });
    expect((await reachOf(button(page, /^Guess first/))).isInView).toBe(true);
    const places = () =>
      page.locator(':has(> [data-lane])').evaluate((tray) => Math.round(tray.getBoundingClientRect().bottom));
    const before = await places();
    await tapMessage(page, 'Deliver');
    await expect(page.getByText('1 move', { exact: true })).toBeVisible();
    expect(await places()).toEqual(before);
  });

test('once the replicas are placed, the targets and the choices of W and R are in view', async ({ page }) => {
  await open(page, 'puzzles/where-to-lead/');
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

test('one tap lets the rest arrive, and one Undo takes all of it back', async ({ page }) => {
  await open(page, 'puzzles/counted-differently/');
  const rest = button(page, 'Deliver the rest');
  const messages = waitingMessages(page);
  await expect(rest).toHaveCount(0);
  await tapMessage(page, 'Duplicate', 'got no. 1');
  await tapMessage(page, 'Deliver', 'got no. 1');
  await expect(page.getByText('2 moves', { exact: true })).toBeVisible();
  const waiting = await messages.allTextContents();
  await rest.tap();
  await expect(page.getByText('4 moves', { exact: true })).toBeVisible();
  await expect(messages).toHaveCount(0);
  await expect(rest).toHaveCount(0);
  await button(page, 'Undo').tap();
  await expect(page.getByText('2 moves', { exact: true })).toBeVisible();
  await expect(messages).toHaveText(waiting);
  await expect(rest).toBeVisible();
  await button(page, 'Undo').tap();
  await expect(page.getByText('1 move', { exact: true })).toBeVisible();
});

test('all logs stay in view while a move is chosen', async ({ page }) => {
  await open(page, 'puzzles/committed-and-gone/');
  await button(page, 'Story').tap();
  await dialog(page).getByRole('button', { name: 'Round 2' }).tap();
  await expectMoves(page, 2, 2);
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
  await open(page, 'puzzles/committed-and-gone/');
  await openRound(page, 'puzzles/committed-and-gone/', 2);
  await expectMoves(page, 2, 2);
  for (const name of [/^S1 copies .*S2/, /^S1 declares/, /^S3 wins .*S2/, /^S3 appends/, /^S3 copies .*S2/])
    await page.getByRole('group', { name: 'Possible moves' }).getByRole('button', { name }).first().press('Enter');
  await expect(page.getByText(/^committed entry 1, of term 1, is only on S1/)).toBeVisible();
  await expect(page.locator('[data-marked=broken]').first()).toBeVisible();
  await expect(page.locator('[data-cell^="log of"]')).toHaveCount(0);
});

test('an element that has just been removed is struck out', async ({ page }) => {
  await open(page, 'puzzles/milk-added-back/');
  await openRound(page, 'puzzles/milk-added-back/', 1);
  await tapMachine(page, 'A', /^Remove milk/);
  const removed = page.locator('[data-new=true] s');
  await expect(removed).toHaveCSS('text-decoration-line', 'line-through');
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
