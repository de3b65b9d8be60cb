/**
 * Where a puzzle is played, judged and proven: the cluster of a protocol, varied as the puzzle asks, or a hand-written
 * system. Code that uses a game cannot tell which of the two it is, and its states and steps mean nothing outside it.
 */
import type { Result } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { GameDiagramEvent, GamePresentation } from './games/game-entry.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { RunConfig } from '#simulation/simulator/world.ts';
import type { ConditionScope } from './game-condition.ts';

export interface Game<State = unknown, GameMove = unknown>
  extends ConditionScope<State>, GamePresentation<State, GameMove> {
  /** The system that is played, with only the moves that the player has. */
  readonly system: System<State, GameMove>;
  /**
   * The system that is searched. It is the same, except that equivalent states may share a key. Its paths can also be
   * played in `system`.
   */
  readonly searchSystem: System<State, GameMove>;
  /** For searches: removes everything from a state that can no longer make a difference. */
  readonly representative?: ((state: State) => State) | undefined;
  /** Whether a state is within the bounds of the search. A state outside them has no moves. */
  readonly isWithin: (state: State) => boolean;
  /** The columns of the diagram, in order. */
  readonly names: readonly string[];
  /** The limits within which proofs in this game hold, one limit each. */
  readonly bounds: readonly string[];
  /** The moves that the system has at the moment, but which the puzzle does not give to the player. */
  readonly listWithheldMoves?: (state: State) => readonly GameMove[];
  /** How to draw a run: either from its worlds, or from what each step draws. */
  readonly picture:
    | { readonly kind: 'worlds'; readonly config: RunConfig<AnyProtocol>; readonly variant: PuzzleSystem }
    | {
        readonly kind: 'steps';
        readonly draw: (before: State, step: GameMove, after: State) => readonly GameDiagramEvent[];
      };
}

/** Why a puzzle's system cannot be set up. */
export interface GameError {
  /** JSON path inside the system. */
  readonly path: string;
  readonly reason: string;
}

export type GameResult<State = unknown, GameMove = unknown> = Result<Game<State, GameMove>, GameError>;
