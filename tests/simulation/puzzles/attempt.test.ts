import { expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import {
  applyAttemptAction,
  startRoundAttempt,
  countHelpUsed,
  isAtRoundStart,
  startSharedAttempt,
  type AttemptAction,
} from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';

const [silence, twice, withKey] = fixturePuzzle.rounds as [ProvenRound, ProvenRound, ProvenRound];

async function inPlay(round: ProvenRound): Promise<RoundInPlay> {
  const game = await loadGameOrThrow(round.system);
  return { round, game, start: resolveOpeningPath(game, round) };
}

/** Plays a round from its beginning. */
async function sit(round: ProvenRound) {
  const roundInPlay = await inPlay(round);
  return (...actions: readonly AttemptAction[]) =>
    actions.reduce(
      (attempt, action) => applyAttemptAction(roundInPlay, attempt, action),
      startRoundAttempt(roundInPlay),
    );
}

const move = (index: number): AttemptAction => ({ kind: 'move', index });
const readHint: AttemptAction = { kind: 'readHint' };
const useHelp: AttemptAction = { kind: 'useHelp' };
const goBack = (length: number): AttemptAction => ({ kind: 'goBack', length });
/** Claims that the round is impossible, with one of its reasons. Only the first one of `withKey` is true. */
const claim = (round: ProvenRound, index: number): AttemptAction => ({
  kind: 'claim',
  reason: round.reasons?.[index] ?? { text: 'a reason that the round does not have', why: 'It has only four.' },
});
/** The customer hears the answer. Then the player goes back, so that the request times out before it arrives. */
const fiveMoves = [move(0), move(0), move(0), goBack(1), move(1), move(0)];

test('the move that reaches the goal solves the round, and nothing changes it afterwards', async () => {
  const play = await sit(silence);
  expect(play(move(0), move(0))).toMatchObject({ isSolved: false });
  const solved = play(move(0), move(0), move(1));
  expect(solved).toMatchObject({ isSolved: true, isClaimed: false });
  const later = [move(0), goBack(0), readHint, useHelp, claim(silence, 1)] as const;
  expect(play(move(0), move(0), move(1), ...later)).toEqual(solved);
});

test('the player can go back any number of moves, and return to the moves that they left', async () => {
  const play = await sit(silence);
  const back = play(move(0), move(0), { kind: 'goBack', length: 1 });
  expect(back.play.replay.indexes).toEqual([0]);
  expect(play(move(0), move(0), { kind: 'goBack', length: 0 }).play.replay.indexes).toEqual([]);
  const followed = play(move(0), move(0), { kind: 'goBack', length: 0 }, { kind: 'follow', path: [0, 0] });
  expect(followed.play.replay.indexes).toEqual([0, 0]);
  expect(countHelpUsed(followed)).toBe(0);
});

test('hints come one at a time, make no moves, and end with the second', async () => {
  const play = await sit(silence);
  expect(play(readHint)).toMatchObject({ hints: 1 });
  const last = play(move(0), readHint, readHint, readHint);
  expect(last).toMatchObject({ hints: 2 });
  expect(countHelpUsed(last)).toBe(2);
  expect(last.play.replay.indexes).toEqual([0]);
});

test('the player may say at once that a round is impossible', async () => {
  expect((await sit(withKey))(claim(withKey, 0)).isSolved).toBe(true);
});

const later: ProvenRound = { ...twice, start: ['Customer pays 20', 'Customer’s request times out'] };

test('a later start is a prefix of moves that can be taken back, and the solution counts them', async () => {
  const play = await sit(later);
  const roundInPlay = await inPlay(later);
  expect(play().play.replay.indexes).toEqual([0, 1]);
  expect(isAtRoundStart(roundInPlay, play())).toBe(true);
  expect(isAtRoundStart(roundInPlay, play(goBack(0)))).toBe(false);
  expect(play(move(0), move(1))).toMatchObject({ isSolved: true, play: { replay: { indexes: [0, 1, 0, 1] } } });
  expect(play(goBack(0), move(0), move(0), move(1), move(1)).isSolved).toBe(true);
});

test('attempts and links from before a round had a later start open where they did', async () => {
  const roundInPlay = await inPlay(later);
  expect(startRoundAttempt(roundInPlay, { path: [0, 0], hints: 0, wrongClaims: 0 }).play.replay.indexes).toEqual([
    0, 0,
  ]);
  expect(startSharedAttempt(roundInPlay, [0]).play.replay.indexes).toEqual([0]);
  for (const path of [[], [0, 1]])
    expect(startSharedAttempt(roundInPlay, path)).toEqual(startRoundAttempt(roundInPlay));
});

test('a claim solves the round only with the right reason', async () => {
  const play = await sit(withKey);
  expect(play(...fiveMoves, claim(withKey, 0))).toMatchObject({ isSolved: true, isClaimed: true, wrongClaims: 0 });
  expect(play(...fiveMoves, claim(withKey, 1))).toMatchObject({ isSolved: false, isClaimed: false, wrongClaims: 1 });
});

test('a wrong claim is counted, and keeps the moves', async () => {
  const play = await sit(twice);
  const claimed = play(...fiveMoves, claim(twice, 0));
  expect(claimed).toMatchObject({ isSolved: false, wrongClaims: 1, isClaimed: false });
  expect(claimed.play.replay.indexes).toEqual([0, 1, 0]);
  expect(countHelpUsed(claimed)).toBe(0);
  expect(play(...fiveMoves, claim(twice, 0), claim(twice, 1)).wrongClaims).toBe(2);
});

test('asking whether the goal is in reach counts as help, and so does starting from a shared position', async () => {
  const play = await sit(silence);
  expect(countHelpUsed(play())).toBe(0);
  expect(countHelpUsed(play(useHelp, readHint))).toBe(2);
  const shared = startSharedAttempt(await inPlay(silence), [0]);
  expect(shared.play.replay.indexes).toEqual([0]);
  expect(countHelpUsed(shared)).toBe(1);
});

test('a shared solution starts at the beginning, which is no help', async () => {
  for (const path of [[], [0, 0, 1]]) {
    const shared = startSharedAttempt(await inPlay(silence), path);
    expect(shared.play).toMatchObject({ replay: { indexes: [] }, path: [] });
    expect(countHelpUsed(shared)).toBe(0);
  }
});

test('an unfinished attempt continues with its moves and claims, and its help counts without opening a hint', async () => {
  const kept = startRoundAttempt(await inPlay(silence), { path: [0, 0], hints: 3, wrongClaims: 1 });
  expect(kept).toMatchObject({ isSolved: false, hints: 0, wrongClaims: 1 });
  expect(countHelpUsed(kept)).toBe(3);
  expect(kept.play.replay.indexes).toEqual([0, 0]);
});
