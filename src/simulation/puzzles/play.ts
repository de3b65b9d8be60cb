/**
 * Lets the learner run a system by hand, one move at a time. It remembers the moves made so far and the other sequences
 * of moves that the learner has tried, so that they can return to them. It knows nothing about screens.
 */
import { truncateReplay, extendReplay, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import type { System } from '#simulation/simulator/system.ts';

/** A sequence of moves. Each number is the index of the move among all that were possible at that point. */
export type MovePath = readonly number[];

export interface PlayState {
  readonly replay: Replay<unknown, unknown>;
  /** The moves that the learner is following. After a step back, this still contains the moves that come next. */
  readonly path: MovePath;
  /** Other paths that the learner has tried, the latest first. */
  readonly otherPaths: readonly MovePath[];
}

type AnySystem = System<unknown, unknown>;

/** A longer list would be of no use, because nobody would find an older path in it. */
const MOST_PATHS = 6;

/** Starts after the moves of a path, or after as many of them as are possible. */
export function startPlay(system: AnySystem, path: MovePath = []): PlayState {
  const { replay } = replayAll(system, path);
  return { replay, path: replay.indexes, otherPaths: [] };
}

/** Makes a move. If it differs from the move that was made here before, the earlier path is kept in the list. */
export function playMove(system: AnySystem, before: PlayState, index: number): PlayState {
  const replay = extendReplay(system, before.replay, index);
  if (replay === undefined) return before;
  const isSamePath = pathStartsWith(before.path, replay.indexes);
  return isSamePath ? { ...before, replay } : turned({ ...before, replay }, replay.indexes);
}

/** Goes back to the position after the first `length` moves. */
export const rewindPlay = (before: PlayState, length: number): PlayState => ({
  ...before,
  replay: truncateReplay(before.replay, length),
});

/** Makes all moves of a path, or as many of them as are possible. */
export function followPath(system: AnySystem, before: PlayState, path: MovePath): PlayState {
  const { replay } = replayAll(system, path);
  return turned({ ...before, replay }, replay.indexes);
}

/** The paths that the learner can return to. First comes the one that continues from here after a step back. */
export function listAlternativePaths({ replay, path, otherPaths }: PlayState): readonly MovePath[] {
  return path.length > replay.indexes.length ? [path, ...otherPaths] : otherPaths;
}

/** The number of moves that two paths have in common at their start. */
export function commonPrefixLength(one: MovePath, other: MovePath): number {
  const parting = one.findIndex((index, position) => other[position] !== index);
  return parting === -1 ? one.length : parting;
}

function turned(after: PlayState, path: MovePath): PlayState {
  const left = [after.path, ...after.otherPaths].filter((other) => other.length > 0 && !pathStartsWith(path, other));
  const otherPaths = left.filter(
    (other, index) => !left.slice(0, index).some((earlier) => pathStartsWith(earlier, other)),
  );
  return { ...after, path, otherPaths: otherPaths.slice(0, MOST_PATHS) };
}

export const pathStartsWith = (path: MovePath, start: MovePath): boolean =>
  commonPrefixLength(start, path) === start.length;
