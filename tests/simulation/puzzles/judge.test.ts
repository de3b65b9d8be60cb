import { expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { evaluateGoalParts, isCleanSolve, isRoundImpossible } from '#simulation/puzzles/judge.ts';
import { createShopGame, playSentences } from './shop-game.ts';

const round: Pick<Round, 'parts'> = {
  parts: [
    { text: 'charged {charges} {charges: time|times}', when: { atLeast: 1, of: 'charges' } },
    { text: 'it knows {customerKnows}', when: { is: 'cannot know', of: 'customerKnows' } },
  ],
};
const requestSentences = ['Customer pays 20'];
const deliverySentences = [...requestSentences, 'Customer’s request to pay 20 (try 1) reaches Shop'];

test('each part of the goal shows its value and whether it is reached', () => {
  const game = createShopGame();
  expect(evaluateGoalParts(game, round, playSentences(game, requestSentences))).toEqual([
    { text: 'charged 0 times', isReached: false },
    { text: 'it knows nothing', isReached: false },
  ]);
  expect(evaluateGoalParts(game, round, playSentences(game, deliverySentences))).toMatchObject([
    { text: 'charged 1 time', isReached: true },
    { isReached: false },
  ]);
  const timedOutReplay = playSentences(game, [
    ...deliverySentences,
    'Customer’s request times out',
    'Customer’s request times out',
  ]);
  expect(evaluateGoalParts(game, round, timedOutReplay)).toMatchObject([
    { isReached: true },
    { text: 'it knows cannot know', isReached: true },
  ]);
});

test('a round counts as impossible only if that has been proven', () => {
  const buildProvenRound = (kind: string) => ({ truth: { kind } }) as unknown as ProvenRound;
  expect(isRoundImpossible(buildProvenRound('impossible'))).toBe(true);
  expect(isRoundImpossible(buildProvenRound('possible'))).toBe(false);
});

test('a solve is clean if the player used no hints and made no wrong claim', () => {
  expect(isCleanSolve({ hints: 0, wrongClaims: 0 })).toBe(true);
  expect(isCleanSolve({ hints: 1, wrongClaims: 0 })).toBe(false);
  expect(isCleanSolve({ hints: 0, wrongClaims: 1 })).toBe(false);
});
