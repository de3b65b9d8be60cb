/**
 * Plays a puzzle, using the keyboard for everything but the radio buttons of a legacy claim. Used by the browser tests
 * and the benchmarks.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import type { ProvenRound } from '#content/compiled.ts';
import { judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { openApp } from '#tests/support/browser.ts';
import { waitForLayout } from './frames.ts';
import { pressWithKeyboard } from './keyboard.ts';
import type { Claim } from '#content/puzzles/puzzle.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { replayAll } from '#simulation/simulator/replay.ts';

const buttonNamed = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Whether the board is playable without pressing Start. */
export async function isBoardLive(page: Page): Promise<boolean> {
  await buttonNamed(page, 'Start').or(buttonNamed(page, 'Impossible')).waitFor();
  // A round only knows whether it needs Start once it has measured the available space.
  await waitForLayout(page);
  return buttonNamed(page, 'Impossible').isVisible();
}

/**
 * Presses Start if it's shown. It only appears if the round's situation text and its board don't both fit on the
 * screen.
 */
export async function startRound(page: Page): Promise<void> {
  if (!(await isBoardLive(page))) await buttonNamed(page, 'Start').press('Enter');
  await buttonNamed(page, 'Impossible').waitFor();
}

export async function openPuzzle(page: Page, url: string): Promise<void> {
  await openApp(page, url);
  await startRound(page);
}

/** Opens the dialog behind one of the tools that a phone keeps under Story. */
export async function openRoundTool(page: Page, name: 'Guess first' | 'More moves and options'): Promise<void> {
  await buttonNamed(page, 'Story').click();
  await page.getByRole('dialog').getByRole('button', { name }).click();
}

/** Opens the board of the round at the zero-based `index`. */
export async function openRound(page: Page, url: string, index: number): Promise<void> {
  await openApp(page, url);
  await pressWithKeyboard(page, buttonNamed(page, 'Story'));
  await pressWithKeyboard(page, page.getByRole('dialog').getByRole('button', { name: `Round ${index + 1}` }));
  await page.locator('[data-bar] small', { hasText: `Round ${index + 1}` }).waitFor();
  if (index > 0) await page.locator('[data-goal] > p:focus').waitFor();
  await startRound(page);
}

/** Opens a round's board through a link to a shared run. This works even if the puzzle no longer lists the round. */
export async function openRoundByLink(
  page: Page,
  puzzleId: string,
  { id }: ProvenRound,
  { system }: Game,
): Promise<void> {
  const emptyRun = createSharedRun(system, { puzzle: puzzleId, round: id }, replayAll(system, []).replay);
  // If the puzzle is already open, changing the hash is enough, which avoids a page load for each round.
  if (page.url().endsWith(`/puzzles/${puzzleId}/`)) {
    await page.evaluate((hash) => location.assign(`#${hash}`), encodeSharedRun(emptyRun));
  } else await openApp(page, `puzzles/${puzzleId}/#${encodeSharedRun(emptyRun)}`);
  await startRound(page);
}

/** Waits until the board's move counter shows `count`. The counter goes up by one for each tap. */
export async function expectMoves(page: Page, count: number): Promise<void> {
  await page.getByText(new RegExp(`^${count} moves?$`)).waitFor();
}

/**
 * Returns the element to press to answer the claim's question correctly. That's a fact on the board if the claim has
 * `facts`, and otherwise a rule's button.
 */
export async function findCorrectClaimTarget(page: Page, claim: Claim): Promise<Locator> {
  // Only wrong answers have a `why`.
  if (!claim.facts) return buttonNamed(page, claim.rules.find(({ why }) => why === undefined)!.text);
  const targets = page.locator('[data-target]');
  const labels = await targets.evaluateAll((elements) => elements.map(({ ariaLabel }) => ariaLabel ?? ''));
  return targets.nth(labels.findIndex((label) => judgeClaimAnswer(claim, label).why === undefined));
}

/** Claims that the round is impossible, and gives a correct reason. */
export async function makeCorrectClaim(page: Page, { claim }: ProvenRound): Promise<void> {
  await pressWithKeyboard(page, buttonNamed(page, 'Impossible'));
  // This button appears once the example attempt has finished playing.
  await buttonNamed(page, 'Keep trying').waitFor();
  await pressWithKeyboard(page, await findCorrectClaimTarget(page, claim));
}

/** Wins an impossible round without making a move, and waits until the device has completed its proof. */
export async function winImpossibleRound(page: Page, round: ProvenRound): Promise<void> {
  await makeCorrectClaim(page, round);
  await expect(page.getByRole('heading', { name: 'Correct: it’s impossible' })).toBeFocused();
  await pressWithKeyboard(page, page.locator('summary', { hasText: 'Replay and proof' }));
  await page
    .getByRole('main')
    .getByText(/^Your device checked all .* and the goal isn’t among them\.$/)
    .waitFor();
}
