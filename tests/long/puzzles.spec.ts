/**
 * Plays a puzzle offline and with the keyboard alone: the shortest solution through the list of moves, or the claim
 * that there is none. `moves-in-reach.spec.ts` plays all of them by touch.
 */
import type { Page } from '@playwright/test';
import { gameFor } from '#authoring/loaded-protocols.ts';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { boardMoves } from '#figures/play/run-of-game.ts';
import { testOf } from '#puzzles/condition.ts';
import { replayAll } from '#simulator/replay.ts';
import { sampleOrWhole } from '#tests/support/sweep.ts';
import { expect, installed, test } from '../e2e/support/app-test.ts';
import { violationsOn } from '../e2e/support/axe.ts';
import { puzzlesOf } from '../e2e/support/course.ts';
import { press } from '../e2e/support/keyboard.ts';
import { expectMoves, openRound, refute, skipPractice } from '../e2e/support/puzzle-player.ts';
import { shortestWay } from './shortest-way.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

/** For each move of a shortest solution, its position in the list of moves. */
function pathOf(round: ProvenRound): readonly number[] {
  const { system, goal } = round;
  const game = gameFor(system);
  if (!game.ok) throw new Error('there is no way to play');
  const path = shortestWay(game.value, round);
  const { states } = replayAll(game.value.system, path).replay;
  return path.map((index, position) =>
    boardMoves(game.value, states[position], testOf(goal, game.value)).findIndex((move) => move.index === index),
  );
}

async function solve(page: Page, round: ProvenRound): Promise<void> {
  const moves = page.getByRole('group', { name: 'Possible moves' }).getByRole('button');
  for (const [made, index] of pathOf(round).entries()) {
    if (made < (round.start?.length ?? 0)) continue;
    await expectMoves(page, made, round.start?.length ?? 0);
    await press(page, moves.nth(index));
  }
  await expect(page.getByRole('heading', { name: round.outcome ?? 'Solved' })).toBeFocused();
}

/**
 * The rounds to play: the first one, and the first with the opposite result. `tests/simulation/puzzles/truths.slow.test.ts` checks the
 * results of all rounds.
 */
function playedOf(rounds: readonly ProvenRound[]): readonly number[] {
  const opposite = rounds.findIndex(({ truth }) => truth.kind !== rounds[0]?.truth.kind);
  return opposite < 0 ? [0] : [0, opposite];
}

async function playPuzzle(page: Page, puzzle: ProvenPuzzle): Promise<void> {
  const { id } = puzzle;
  const rounds = puzzle.rounds.filter(({ isExtra }) => !isExtra);
  for (const index of playedOf(rounds)) {
    const round = rounds[index];
    if (round === undefined) continue;
    await test.step(`${id}, round ${index + 1}`, async () => {
      await openRound(page, `puzzles/${id}/`, index);
      await (round.truth.kind === 'possible' ? solve(page, round) : refute(page, round));
    });
  }
  expect.soft(await violationsOn(page, { resultTypes: ['violations'] }), id).toEqual([]);
}

const puzzles = ['5.1', '5.2', '5.3'].flatMap(puzzlesOf);
const withBothEndings = puzzles.filter(({ rounds }) => playedOf(rounds.filter(({ isExtra }) => !isExtra)).length > 1);

for (const puzzle of sampleOrWhole(withBothEndings.slice(0, 1), puzzles))
  test(`${puzzle.id} can be solved offline with the keyboard`, async ({ page, context }) => {
    await skipPractice(page, 'puzzles/charged-or-not/');
    await installed(page);
    await context.setOffline(true);
    await playPuzzle(page, puzzle);
  });
