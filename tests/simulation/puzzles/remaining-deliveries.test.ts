import { expect, test } from 'vitest';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { findRemainingDeliveries } from '#simulation/puzzles/remaining-deliveries.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { buildRoundGame, courseRounds } from './course-rounds.ts';

/** Every position along a stored solution in which the player is offered the remaining deliveries in one tap. */
const offers = courseRounds.flatMap(([puzzleId, roundId, round]) => {
  if (round.truth?.kind !== 'possible') return [];
  const { path } = round.truth;
  const game = buildRoundGame(round);
  const isGoal = compileCondition(round.goal, game);
  return replayAll(game.system, path).replay.states.flatMap((state, position) => {
    const deliveries = findRemainingDeliveries(game, state, isGoal);
    return deliveries.length === 0
      ? []
      : [{ name: `${puzzleId}, ${roundId}`, game, isGoal, path, position, deliveries }];
  });
});

test('the remaining deliveries are all ordinary delivery moves, and add no extra move to a shortest solution', () => {
  expect(offers.length).toBeGreaterThan(5);
  for (const { name, game, isGoal, path, position, deliveries } of offers) {
    const { replay } = replayAll(game.system, [...path.slice(0, position), ...deliveries]);
    // The first `position` moves were made before the offer, so they needn't be deliveries.
    const deliveryChecks = replay.moves.map(
      (move, index) => game.listMoveNames(move)[0] === 'deliver' || index < position,
    );
    expect(deliveryChecks, name).toEqual(Array.from({ length: position + deliveries.length }, () => true));
    if (isGoal(lastState(replay))) expect(replay.moves.length, name).toBe(path.length);
    else expect(replay.indexes, name).toEqual(path.slice(0, position + deliveries.length));
  }
});

test('the remaining deliveries are not offered while the order of the messages decides the round', () => {
  const [, , round] = courseRounds.find(([puzzleId]) => puzzleId === 'reading-the-past')!;
  const game = buildRoundGame(round);
  const stateWithWriteInFlight = lastState(replayAll(game.system, [0]).replay);
  expect(game.board(stateWithWriteInFlight).messages).toHaveLength(3);
  expect(findRemainingDeliveries(game, stateWithWriteInFlight, compileCondition(round.goal, game))).toEqual([]);
});
