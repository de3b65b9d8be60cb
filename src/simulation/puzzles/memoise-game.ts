import type { Game } from './game.ts';

/**
 * Wraps a protocol's game so that it caches its results for each state. The board asks for the same results several
 * times per tap, and again for every earlier move.
 *
 * Don't search a memoised game: each cached state keeps its successors alive, so none is freed.
 */
export function memoiseGame(game: Game): Game {
  // Hand-written games are returned unchanged. Their moves can be plain numbers, which can't be WeakMap keys.
  if (game.picture.kind !== 'worlds') return game;
  const { system } = game;
  return {
    ...game,
    system: { ...system, moves: memoiseByObject(system.moves), apply: memoiseByStateAndMove(system.apply) },
    board: memoiseByObject(game.board),
    describeMove: memoiseByStateAndMove(game.describeMove),
    listMoveHandles: memoiseByStateAndMove(game.listMoveHandles),
  };
}

/** Keys are compared by identity, and must be objects. */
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
  const getMoveCache = memoiseByObject((state) => memoiseByObject((move) => compute(state, move)));
  return (state, move) => getMoveCache(state)(move);
}
