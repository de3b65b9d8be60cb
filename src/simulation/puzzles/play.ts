/**
 * Lets the learner run a system by hand, one move at a time. It tracks the moves made so far, and the other paths that
 * the learner has tried, so that they can go back to them. It doesn't depend on the UI.
 */
import { truncateReplay, extendReplay, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import type { System } from '#simulation/simulator/system.ts';

/** A sequence of moves. Each number is the index of the move among all that were possible at that point. */
export type MovePath = readonly number[];

export interface PlayState {
  /** The moves that are currently on the board, and their states. */
  readonly replay: Replay<unknown, unknown>;
  /** The path that the learner is following. After an undo, it still includes the undone moves. */
  readonly path: MovePath;
  /** Other paths that the learner has tried, most recent first. */
  readonly otherPaths: readonly MovePath[];
}

type AnySystem = System<unknown, unknown>;

/** A longer list wouldn't help, because older paths would be too hard to find in it. */
const MAX_OTHER_PATHS = 6;

/** Starts at the end of `path`, or after as many of its moves as are possible. */
export function startPlay(system: AnySystem, path: MovePath = []): PlayState {
  const { replay } = replayAll(system, path);
  return { replay, path: replay.indexes, otherPaths: [] };
}

/**
 * Makes the move at `index`, if it's possible. If it differs from the move previously made at this point, the old path
 * is saved in `otherPaths`.
 */
export function playMove(system: AnySystem, play: PlayState, index: number): PlayState {
  const replay = extendReplay(system, play.replay, index);
  if (replay === undefined) return play;
  const isSamePath = pathStartsWith(play.path, replay.indexes);
  return isSamePath ? { ...play, replay } : switchPath({ ...play, replay }, replay.indexes);
}

/** Goes back to the position after the first `length` moves. */
export const rewindPlay = (play: PlayState, length: number): PlayState => ({
  ...play,
  replay: truncateReplay(play.replay, length),
});

/** Replays `path` from the start, or as many of its moves as are possible. */
export function followPath(system: AnySystem, play: PlayState, path: MovePath): PlayState {
  const { replay } = replayAll(system, path);
  return switchPath({ ...play, replay }, replay.indexes);
}

/** Lists the paths that the learner can return to. After an undo, the path with the undone moves comes first. */
export function listAlternativePaths({ replay, path, otherPaths }: PlayState): readonly MovePath[] {
  return path.length > replay.indexes.length ? [path, ...otherPaths] : otherPaths;
}

export function commonPrefixLength(a: MovePath, b: MovePath): number {
  const firstDifference = a.findIndex((index, position) => b[position] !== index);
  return firstDifference === -1 ? a.length : firstDifference;
}

/**
 * Makes `path` the current path and saves the old one, dropping any saved path that's a prefix of a more recent one.
 */
function switchPath(play: PlayState, path: MovePath): PlayState {
  const candidates = [play.path, ...play.otherPaths].filter(
    (candidate) => candidate.length > 0 && !pathStartsWith(path, candidate),
  );
  const otherPaths = candidates.filter(
    (candidate, index) => !candidates.slice(0, index).some((newerPath) => pathStartsWith(newerPath, candidate)),
  );
  return { ...play, path, otherPaths: otherPaths.slice(0, MAX_OTHER_PATHS) };
}

export const pathStartsWith = (path: MovePath, prefix: MovePath): boolean =>
  commonPrefixLength(prefix, path) === prefix.length;
