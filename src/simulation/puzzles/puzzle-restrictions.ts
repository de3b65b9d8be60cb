/** How a puzzle restricts a system: which states are not explored, and which moves the player does not have. */
import { failed, ok, type Result } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { GameError } from './game.ts';
import { findConditionErrors, compileCondition, type ConditionScope } from './game-condition.ts';

/**
 * The bound set by the puzzle's `within`, or else the example's own. `start` can be any state, and is only used to
 * check the condition.
 */
export function compileSearchBound<State>(
  { within }: PuzzleSystem,
  scope: ConditionScope<State>,
  start: State,
  own: (state: State) => boolean,
): Result<(state: State) => boolean, GameError> {
  if (within === undefined) return ok(own);
  const [reason] = findConditionErrors(within, scope, start);
  return reason === undefined ? ok(compileCondition(within, scope)) : failed({ path: 'within', reason });
}

/** The system, with only those moves that have one of the given names. */
export function restrictMoves<State, GameMove>(
  system: System<State, GameMove>,
  names: readonly string[] | undefined,
  namesOf: (step: GameMove) => readonly string[],
): System<State, GameMove> {
  if (names === undefined) return system;
  const isAllowed = createMoveFilter(names, namesOf);
  return { ...system, moves: (state) => system.moves(state).filter(isAllowed) };
}

export function createMoveFilter<GameMove>(
  names: readonly string[],
  namesOf: (step: GameMove) => readonly string[],
): (step: GameMove) => boolean {
  const allowed = new Set(names);
  return (step) => namesOf(step).some((name) => allowed.has(name));
}

const kindWords: Readonly<Record<string, string>> = {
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

/** Missing moves also limit a proof, so they are listed among its bounds. */
export function describeMoveRestriction({ moves }: PuzzleSystem): readonly string[] {
  if (moves === undefined) return [];
  const kinds = moves.map((name) => name.replace(/[: ].*/, '')).map((kind) => kindWords[kind] ?? kind);
  return [`no moves except this round’s ${new Intl.ListFormat('en-GB').format(new Set(kinds))}`];
}
