import type { Game } from './game.ts';

/**
 * Wraps a game so that it caches its results for each state. The board asks for the same results several times per tap,
 * and again for every earlier move. A search must not use it, because it would keep every state in memory.
 */
export function memoiseGame(game: Game): Game {
  if (game.picture.kind !== 'worlds') return game;
  const { system } = game;
  return {
    ...game,
    system: { ...system, moves: memoiseByObject(system.moves), apply: memoiseByStateAndMove(system.apply) },
    board: memoiseByObject(game.board),
    describeMove: memoiseByStateAndMove(game.describeMove),
    handles: memoiseByStateAndMove(game.handles),
  };
}

function memoiseByObject<Value>(compute: (key: unknown) => Value): (key: unknown) => Value {
  const cache = new WeakMap<object, Value>();
  return (key) => {
    const value = cache.get(key as object) ?? compute(key);
    cache.set(key as object, value);
    return value;
  };
}

function memoiseByStateAndMove<Value>(
  compute: (state: unknown, move: unknown) => Value,
): (state: unknown, move: unknown) => Value {
  const getComputeForState = memoiseByObject((state) => memoiseByObject((move) => compute(state, move)));
  return (state, move) => getComputeForState(state)(move);
}
