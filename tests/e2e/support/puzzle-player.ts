/** Plays a puzzle with the keyboard, for the browser tests and the bench. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { ProvenRound } from '#content/compiled.ts';
import { judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { openApp } from '#tests/support/browser.ts';
import { pressWithKeyboard } from './keyboard.ts';
import type { Claim } from '#content/puzzles/puzzle.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { encodeSharedRun, createSharedRun } from '#simulation/puzzles/shared-run.ts';
import { replayAll } from '#simulation/simulator/replay.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Whether the round has opened on its live board, rather than with Start. */
export async function isBoardLive(page: Page): Promise<boolean> {
  await button(page, 'Start').or(button(page, 'Impossible')).waitFor();
  // A round measures its room just before it's painted.
  await page.evaluate(async () => {
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
  });
  return button(page, 'Impossible').isVisible();
}

/** Presses Start if the situation and the live board don't fit on the screen together. */
export async function startRound(page: Page): Promise<void> {
  if (!(await isBoardLive(page))) await button(page, 'Start').press('Enter');
  await button(page, 'Impossible').waitFor();
}

export async function openPuzzle(page: Page, url: string): Promise<void> {
  await openApp(page, url);
  await startRound(page);
}

/** Opens the board of a round, counted from 0. */
export async function openRound(page: Page, url: string, index: number): Promise<void> {
  await openApp(page, url);
  await pressWithKeyboard(page, button(page, 'Story'));
  await pressWithKeyboard(page, page.getByRole('dialog').getByRole('button', { name: `Round ${index + 1}` }));
  await page.getByText(`Round ${index + 1} of`).waitFor();
  if (index > 0) await page.locator('[data-goal] > p:focus').waitFor();
  await startRound(page);
}

/** Opens the board of any round, also one that its puzzle no longer lists. */
export async function openRoundByLink(
  page: Page,
  puzzle: string,
  { id }: ProvenRound,
  { system }: Game,
): Promise<void> {
  const start = createSharedRun(system, { puzzle, round: id }, replayAll(system, []).replay);
  // A page that is open follows the link too, which saves loading it for each round.
  if (page.url().endsWith(`/puzzles/${puzzle}/`)) {
    await page.evaluate((hash) => location.assign(`#${hash}`), encodeSharedRun(start));
  } else await openApp(page, `puzzles/${puzzle}/#${encodeSharedRun(start)}`);
  await startRound(page);
}

/** Waits until the board counts so many taps. */
export async function expectMoves(page: Page, made: number): Promise<void> {
  await page.getByText(new RegExp(`^${made} moves?$`)).waitFor();
}

export async function findCorrectClaimTarget(page: Page, claim: Claim): Promise<Locator> {
  if (!claim.facts) return button(page, claim.rules.find(({ why }) => why === undefined)!.text);
  const targets = page.locator('[data-target]');
  const names = await targets.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel ?? ''));
  return targets.nth(names.findIndex((words) => judgeClaimAnswer(claim, words).why === undefined));
}

/** Says that the round is impossible, and gives a right answer. */
export async function makeCorrectClaim(page: Page, { claim, reasons = [] }: ProvenRound): Promise<void> {
  await pressWithKeyboard(page, button(page, 'Impossible'));
  if (claim) {
    // This comes once the try has played.
    await button(page, 'Keep trying').waitFor();
    return pressWithKeyboard(page, await findCorrectClaimTarget(page, claim));
  }
  await page
    .getByRole('dialog')
    .getByRole('radio')
    .nth(reasons.findIndex(({ why }) => why === undefined))
    .check();
  await pressWithKeyboard(page, button(page, 'It’s impossible'));
}

/** Wins an impossible round without a move, and waits until the device has proven it. */
export async function winImpossibleRound(page: Page, round: ProvenRound): Promise<void> {
  await makeCorrectClaim(page, round);
  await expect(page.getByRole('heading', { name: 'Correct: it’s impossible' })).toBeFocused();
  await pressWithKeyboard(page, page.locator('summary', { hasText: 'Replay and proof' }));
  await page
    .getByRole('main')
    .getByText(/^Your device checked all .* and the goal isn’t among them\.$/)
    .waitFor();
}
