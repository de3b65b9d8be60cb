import { expect, test } from 'vitest';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { findRemainingDeliveries } from '#simulation/puzzles/remaining-deliveries.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { buildRoundGame, courseRounds } from './course-rounds.ts';

const offers = courseRounds.flatMap(([puzzle, id, round]) => {
  if (round.truth?.kind !== 'possible') return [];
  const { path } = round.truth;
  const game = buildRoundGame(round);
  const isGoal = compileCondition(round.goal, game);
  return replayAll(game.system, path).replay.states.flatMap((state, position) => {
    const rest = findRemainingDeliveries(game, state, isGoal);
    return rest.length === 0 ? [] : [{ name: `${puzzle}, ${id}`, game, isGoal, path, position, rest }];
  });
});

test('the rest consists of deliveries, which are released moves, and on a shortest way it costs no extra move', () => {
  expect(offers.length).toBeGreaterThan(5);
  for (const { name, game, isGoal, path, position, rest } of offers) {
    const { replay } = replayAll(game.system, [...path.slice(0, position), ...rest]);
    const kinds = replay.moves.map((step, index) => game.listMoveNames(step)[0] === 'deliver' || index < position);
    expect(kinds, name).toEqual(Array.from({ length: position + rest.length }, () => true));
    if (isGoal(lastState(replay))) expect(replay.moves.length, name).toBe(path.length);
    else expect(replay.indexes, name).toEqual(path.slice(0, position + rest.length));
  }
});

test('the rest is not offered while the order of the messages decides the round', () => {
  const [, , round] = courseRounds.find(([puzzle]) => puzzle === 'reading-the-past')!;
  const game = buildRoundGame(round);
  const written = lastState(replayAll(game.system, [0]).replay);
  expect(game.board(written).messages).toHaveLength(3);
  expect(findRemainingDeliveries(game, written, compileCondition(round.goal, game))).toEqual([]);
});
