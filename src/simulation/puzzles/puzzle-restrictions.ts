/** Applies a puzzle's restrictions to a system: which states aren't explored, and which moves the player can't make. */
import { failed, ok, type Result } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { GameError } from './game.ts';
import { findConditionErrors, compileCondition, type ConditionScope } from './game-condition.ts';

/**
 * Compiles the puzzle's `within` condition, or returns `defaultBound` if it has none. `sampleState` can be any state,
 * and is only used to validate the condition.
 */
export function compileSearchBound<State>(
  { within }: PuzzleSystem,
  scope: ConditionScope<State>,
  sampleState: State,
  defaultBound: (state: State) => boolean,
): Result<(state: State) => boolean, GameError> {
  if (within === undefined) return ok(defaultBound);
  const [reason] = findConditionErrors(within, scope, sampleState);
  return reason === undefined ? ok(compileCondition(within, scope)) : failed({ path: 'within', reason });
}

/** Restricts a system to the moves that have one of the given names. If `names` is undefined, all moves are allowed. */
export function restrictMoves<State, GameMove>(
  system: System<State, GameMove>,
  names: readonly string[] | undefined,
  listMoveNames: (move: GameMove) => readonly string[],
): System<State, GameMove> {
  if (names === undefined) return system;
  const isAllowed = createMoveFilter(names, listMoveNames);
  return { ...system, moves: (state) => system.moves(state).filter(isAllowed) };
}

export function createMoveFilter<GameMove>(
  names: readonly string[],
  listMoveNames: (move: GameMove) => readonly string[],
): (move: GameMove) => boolean {
  const allowedNames = new Set(names);
  return (move) => listMoveNames(move).some((name) => allowedNames.has(name));
}

const moveKindLabels: Readonly<Record<string, string>> = {
  request: 'requests',
  deliver: 'deliveries',
  drop: 'losses',
  duplicate: 'copies',
  fire: 'timers',
  tick: 'clock ticks',
  crash: 'crashes',
  restart: 'restarts',
  pause: 'pauses',
  resume: 'pauses',
  cut: 'cut links',
  heal: 'repaired links',
};

/** Restricting the moves also limits what a proof covers, so the restriction is listed among its bounds. */
export function describeMoveRestriction({ moves }: PuzzleSystem): readonly string[] {
  if (moves === undefined) return [];
  const kinds = moves.map((name) => name.replace(/[: ].*/, '')).map((kind) => moveKindLabels[kind] ?? kind);
  return [`no moves except this round’s ${new Intl.ListFormat('en-GB').format(new Set(kinds))}`];
}
