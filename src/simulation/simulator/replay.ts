/**
 * A run as a list of move indexes. Shared links carry this list, undo shortens it, and alternative runs branch off from
 * it.
 */
import type { System } from './system.ts';

export interface Replay<State, Move> {
  /** All states, starting with the initial one, so there is one more state than moves. */
  readonly states: readonly State[];
  readonly moves: readonly Move[];
  /** For each move, its index in the list of moves that were possible at that point. */
  readonly indexes: readonly number[];
}

export function startReplay<State, Move>(system: System<State, Move>): Replay<State, Move> {
  return { states: [system.init()], moves: [], indexes: [] };
}

export const lastState = <State, Move>({ states }: Replay<State, Move>): State => states.at(-1) as State;

/** Makes one more move, the one at `index`, or returns `undefined` if there is no such move. */
export function extendReplay<State, Move>(
  system: System<State, Move>,
  replay: Replay<State, Move>,
  index: number,
): Replay<State, Move> | undefined {
  const state = lastState(replay);
  const move = system.moves(state)[index];
  if (move === undefined) return undefined;
  return {
    states: [...replay.states, system.apply(state, move)],
    moves: [...replay.moves, move],
    indexes: [...replay.indexes, index],
  };
}

/** Makes all moves of a list. If one is not possible, it stops there and returns that move's position as `at`. */
export function replayAll<State, Move>(
  system: System<State, Move>,
  indexes: readonly number[],
):
  | { readonly ok: true; readonly replay: Replay<State, Move> }
  | { readonly ok: false; readonly at: number; readonly replay: Replay<State, Move> } {
  let replay = startReplay(system);
  for (const [at, index] of indexes.entries()) {
    const next = extendReplay(system, replay, index);
    if (next === undefined) return { ok: false, at, replay };
    replay = next;
  }
  return { ok: true, replay };
}

/** The first `length` moves of the run. Used to step back, and to start a branch. */
export function truncateReplay<State, Move>(
  { states, moves, indexes }: Replay<State, Move>,
  length: number,
): Replay<State, Move> {
  return { states: states.slice(0, length + 1), moves: moves.slice(0, length), indexes: indexes.slice(0, length) };
}

/** Finds each of the given moves by its content, and returns their indexes, or `undefined` if one is not possible. */
export function findMoveIndexes<State, Move>(
  system: System<State, Move>,
  moves: readonly Move[],
): readonly number[] | undefined {
  let replay = startReplay(system);
  for (const move of moves) {
    const wanted = JSON.stringify(move);
    const index = system.moves(lastState(replay)).findIndex((possible) => JSON.stringify(possible) === wanted);
    const next = extendReplay(system, replay, index);
    if (next === undefined) return undefined;
    replay = next;
  }
  return replay.indexes;
}
