/** A round's opening mustn't show progress that the player hasn't made, or give away whether the round can be solved. */
import { expect, test } from 'vitest';
import type { Round } from '#content/puzzles/puzzle.ts';
import { evaluateGoalParts } from '#simulation/puzzles/judge.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { isPinned } from '#tests/support/pinned-course.ts';
import { buildRoundGame, coursePuzzles as allPuzzles } from './course-rounds.ts';

const puzzles = allPuzzles.filter(({ id }) => isPinned(id));
const rounds = puzzles.flatMap((puzzle) => puzzle.rounds);
const isPossible = ({ truth }: Round): boolean => truth?.kind === 'possible';

test('no checklist item starts out ticked', () => {
  const tickedItems = rounds.flatMap((round) => {
    const game = buildRoundGame(round);
    const { replay } = replayAll(game.system, resolveOpeningPath(game, round));
    return evaluateGoalParts(game, round, replay).flatMap(({ text, isReached }) =>
      isReached ? `${round.id}: ${text}` : [],
    );
  });
  expect(tickedItems).toEqual([]);
});

test.each<[string, (round: Round) => unknown]>([
  ['starts its goal with the same verb', ({ ask }) => ask.split(' ')[0]],
  ['has as many checklist items', ({ parts }) => parts.length],
])('for each impossible round, a possible round of its puzzle %s', (_, getTrait) => {
  const outliers = puzzles.flatMap((puzzle) => {
    const possibleRoundTraits = new Set(puzzle.rounds.filter(isPossible).map(getTrait));
    return puzzle.rounds
      .filter((round) => !possibleRoundTraits.has(getTrait(round)))
      .map(({ id }) => `${puzzle.id}/${id}`);
  });
  expect(outliers).toEqual([]);
});

/** The lint check in `guessable-claims.ts` allows the same difference for the rules that a claim offers. */
const MAX_SHARE_DIFFERENCE = 1 / 3;

test.each<[string, (round: Round) => boolean]>([
  ['a goal with a choice', ({ ask }) => /\bor\b/.test(ask)],
  ['a guess that asks “Can…?”', ({ prediction }) => /\bcan [^.]*\?$/i.test(prediction.prompt)],
  ['a yes-or-no guess', ({ prediction }) => prediction.options.some(({ text }) => text.startsWith('Yes'))],
  ['a guess with two options', ({ prediction }) => prediction.options.length === 2],
])('%s is about as common in possible rounds as in impossible ones', (_, hasTrait) => {
  const computeShare = (subset: readonly Round[]): number => subset.filter(hasTrait).length / subset.length;
  const difference =
    computeShare(rounds.filter(isPossible)) - computeShare(rounds.filter((round) => !isPossible(round)));
  expect(Math.abs(difference)).toBeLessThanOrEqual(MAX_SHARE_DIFFERENCE);
});
