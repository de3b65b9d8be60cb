import type { Game } from './game.ts';

/**
 * The same game, which remembers what it has worked out for each state. The board asks the same questions several times
 * per tap, and again for every earlier move. A search must not use it, because it would keep every state alive.
 */
export function memoiseGame(game: Game): Game {
  if (game.picture.kind !== 'worlds') return game;
  const { system } = game;
  return {
    ...game,
    system: { ...system, moves: perObject(system.moves), apply: perMove(system.apply) },
    board: perObject(game.board),
    describeMove: perMove(game.describeMove),
    handles: perMove(game.handles),
  };
}

function perObject<Value>(compute: (of: unknown) => Value): (of: unknown) => Value {
  const known = new WeakMap<object, Value>();
  return (of) => {
    const value = known.get(of as object) ?? compute(of);
    known.set(of as object, value);
    return value;
  };
}

function perMove<Value>(compute: (state: unknown, move: unknown) => Value): (state: unknown, move: unknown) => Value {
  const inState = perObject((state) => perObject((move) => compute(state, move)));
  return (state, move) => inState(state)(move);
}
