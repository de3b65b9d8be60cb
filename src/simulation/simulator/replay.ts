/**
 * Represents a run as a list of move indexes. Share links contain this list, undo truncates it, and alternative runs
 * branch off from it.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import type { System } from './system.ts';

export interface Replay<State, Move> {
  /** Every state, starting with the initial one, so there's one more state than there are moves. */
  readonly states: readonly State[];
  readonly moves: readonly Move[];
  /** For each move, its index in the list of moves that were possible at that point. */
  readonly indexes: readonly number[];
}

export function startReplay<State, Move>(system: System<State, Move>): Replay<State, Move> {
  return { states: [system.init()], moves: [], indexes: [] };
}

export const lastState = <State, Move>({ states }: Replay<State, Move>): State => states.at(-1) as State;

/** Appends the possible move with the given index, or returns `undefined` if there's no such move. */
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

/**
 * Replays a list of move indexes. If a move isn't possible, it stops there, and `at` is that move's position in the
 * list.
 */
export function replayAll<State, Move>(
  system: System<State, Move>,
  indexes: readonly number[],
):
  | { readonly ok: true; readonly replay: Replay<State, Move> }
  | { readonly ok: false; readonly at: number; readonly replay: Replay<State, Move> } {
  let replay = startReplay(system);
  for (const [position, moveIndex] of indexes.entries()) {
    const extendedReplay = extendReplay(system, replay, moveIndex);
    if (extendedReplay === undefined) return { ok: false, at: position, replay };
    replay = extendedReplay;
  }
  return { ok: true, replay };
}

/** Keeps only the first `length` moves. Used to step back, and to start a branch. */
export function truncateReplay<State, Move>(
  { states, moves, indexes }: Replay<State, Move>,
  length: number,
): Replay<State, Move> {
  return { states: states.slice(0, length + 1), moves: moves.slice(0, length), indexes: indexes.slice(0, length) };
}

/** Converts moves to their indexes. Returns `undefined` if any of them isn't possible. */
export function findMoveIndexes<State, Move>(
  system: System<State, Move>,
  moves: readonly Move[],
): readonly number[] | undefined {
  let replay = startReplay(system);
  for (const move of moves) {
    const index = system.moves(lastState(replay)).findIndex((candidate) => isDeepEqual(candidate, move));
    const extendedReplay = extendReplay(system, replay, index);
    if (extendedReplay === undefined) return undefined;
    replay = extendedReplay;
  }
  return replay.indexes;
}
