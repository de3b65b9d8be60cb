/**
 * Encodes a run as a short string for a link: the round, the moves, and a digest of the final state, which reveals
 * whether the puzzle has changed since the link was made.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { shortDigest } from '#simulation/simulator/digest.ts';
import { replayAll, lastState, truncateReplay, type Replay } from '#simulation/simulator/replay.ts';
import type { System } from '#simulation/simulator/system.ts';

export interface SharedRun {
  readonly puzzle: string;
  readonly round: string;
  /** Each move as its index among the moves that were possible at that point. */
  readonly moves: readonly number[];
  /** The first eight hexadecimal digits of the last state's digest. */
  readonly end: string;
}

/** A link with more moves is rejected, because a much longer run freezes the puzzle's screen. */
const MAX_SHARED_MOVES = 500;

export const canFitInLink = ({ indexes }: Replay<unknown, unknown>): boolean => indexes.length <= MAX_SHARED_MOVES;

/** Returns the last part of a link, such as `charged-or-not.keep-it-uncertain.0-3-1.9f86d081`. */
export const encodeSharedRun = ({ puzzle, round, moves, end }: SharedRun): string =>
  [puzzle, round, moves.join('-'), end].join('.');

const SHARED_RUN_PATTERN =
  /^(?<puzzle>[a-z0-9-]+)\.(?<round>[a-z0-9-]+)\.(?<list>(?:\d{1,4}(?:-\d{1,4})*)?)\.(?<end>[0-9a-f]{8})$/;

/** Returns `undefined` if the text is not a shared run. */
export function parseSharedRun(text: string): SharedRun | undefined {
  const { puzzle, round, list, end } = SHARED_RUN_PATTERN.exec(text)?.groups ?? {};
  if (puzzle === undefined || round === undefined || list === undefined || end === undefined) return undefined;
  const moves = list === '' ? [] : list.split('-').map(Number);
  return moves.length > MAX_SHARED_MOVES ? undefined : { puzzle, round, moves, end };
}

/** If the run doesn't fit in a link, this shares the start of its round instead. */
export function createSharedRun<State, GameMove>(
  system: System<State, GameMove>,
  roundIds: Pick<SharedRun, 'puzzle' | 'round'>,
  replay: Replay<State, GameMove>,
): SharedRun {
  const sharedReplay = canFitInLink(replay) ? replay : truncateReplay(replay, 0);
  return { ...roundIds, moves: sharedReplay.indexes, end: computeEndDigest(system, sharedReplay) };
}

/** The puzzle has changed since the link was made. `at` is how many of the link's moves can still be made. */
export interface StaleLinkError {
  readonly kind: 'stale';
  readonly at: number;
}

/** Fails if a move is no longer possible, or if the final state doesn't match the link's digest. */
export function replaySharedRun<State, GameMove>(
  system: System<State, GameMove>,
  { moves, end }: Pick<SharedRun, 'moves' | 'end'>,
): Result<Replay<State, GameMove>, StaleLinkError> {
  const replayResult = replayAll(system, moves);
  if (!replayResult.ok) return failed({ kind: 'stale', at: replayResult.at });
  return computeEndDigest(system, replayResult.replay) === end
    ? ok(replayResult.replay)
    : failed({ kind: 'stale', at: moves.length });
}

const computeEndDigest = <State, GameMove>(system: System<State, GameMove>, replay: Replay<State, GameMove>): string =>
  shortDigest(system, lastState(replay));
