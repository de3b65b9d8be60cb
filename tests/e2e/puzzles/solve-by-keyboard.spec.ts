/**
 * Plays puzzles offline using only the keyboard. Each round is won either with the moves' buttons or by claiming that
 * it's impossible. `layout/moves-in-reach.walk.spec.ts` plays all the puzzles by touch.
 */
import type { Locator, Page } from '@playwright/test';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { expect, waitForInstall, open, test } from '#tests/e2e/support/app-test.ts';
import { findAxeViolations } from '#tests/e2e/support/axe.ts';
import { moveNamed, revealMove } from '#tests/e2e/support/board.ts';
import { readModulePuzzles } from '#tests/e2e/support/course.ts';
import { pressWithKeyboard } from '#tests/e2e/support/keyboard.ts';
import { expectMoves, openRoundByLink, winImpossibleRound } from '#tests/e2e/support/puzzle-player.ts';
import { buildProvenRoundGame, getTapLabel, findSolutionTaps } from '#tests/e2e/support/solution-taps.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

async function solveRound(page: Page, round: ProvenRound): Promise<void> {
  const press = (button: Locator): Promise<void> => pressWithKeyboard(page, button);
  for (const [tapIndex, tap] of findSolutionTaps(buildProvenRoundGame(round), round).entries()) {
    await expectMoves(page, tapIndex);
    const name = getTapLabel(tap);
    await press(await revealMove(page, name ? moveNamed(name) : `[data-makes="${tap.moves[0]}"]`, press));
  }
  await expect(page.getByRole('heading', { name: round.outcome ?? 'Solved' })).toBeFocused();
}

async function playPuzzle(page: Page, { id, rounds }: ProvenPuzzle): Promise<void> {
  for (const round of rounds) {
    await test.step(`${id}, ${round.id}`, async () => {
      await openRoundByLink(page, id, round, buildProvenRoundGame(round));
      await (round.truth.kind === 'possible' ? solveRound(page, round) : winImpossibleRound(page, round));
    });
  }
  expect.soft(await findAxeViolations(page, { resultTypes: ['violations'] }), id).toEqual([]);
}

const puzzles = ['5.1', '5.2', '5.3'].flatMap(readModulePuzzles);
const puzzlesWithBothEndings = puzzles.filter(({ rounds }) => new Set(rounds.map(({ truth }) => truth.kind)).size > 1);

for (const puzzle of chooseSweepSize(puzzlesWithBothEndings.slice(0, 1), puzzles)) {
  test(`${puzzle.id} can be solved offline with the keyboard`, async ({ page, context }) => {
    await open(page, 'puzzles/');
    await waitForInstall(page);
    await context.setOffline(true);
    await playPuzzle(page, puzzle);
  });
}
