/**
 * A game is the system that a puzzle is played, judged and proven on. It's either a protocol's cluster, customised for
 * the puzzle, or a hand-written system. Code that uses a game treats both alike, and treats its states and moves as
 * opaque.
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
  /** The system that the player uses, restricted to the moves that they're allowed to make. */
  readonly system: System<State, GameMove>;
  /**
   * The system that the solver searches. It's the same as `system`, except that equivalent states may share a key. Its
   * paths can also be played in `system`.
   */
  readonly searchSystem: System<State, GameMove>;
  /** Reduces a state for searching, by removing everything that can no longer affect the outcome. */
  readonly representative?: ((state: State) => State) | undefined;
  /** Whether a state is within the search bounds. A state outside them has no moves. */
  readonly isWithin: (state: State) => boolean;
  /** The node names, in the order of the diagram's columns. */
  readonly names: readonly string[];
  /** Descriptions of the limits within which this game's proofs hold, one per limit. */
  readonly bounds: readonly string[];
  /** Lists the moves that are possible in the underlying system, but that the puzzle doesn't let the player make. */
  readonly listWithheldMoves?: (state: State) => readonly GameMove[];
  /**
   * How to draw a run. The `kind` also tells the two sorts of game apart: `worlds` is a protocol's cluster, drawn from
   * its worlds, and `steps` is a hand-written system, drawn with `draw`.
   */
  readonly picture:
    | { readonly kind: 'worlds'; readonly config: RunConfig<AnyProtocol>; readonly variant: PuzzleSystem }
    | {
        readonly kind: 'steps';
        readonly draw: (before: State, move: GameMove, after: State) => readonly GameDiagramEvent[];
      };
}

/** Explains why a game can't be created from a puzzle's `system`. */
export interface GameError {
  /** The JSON path of the problem, relative to the puzzle's `system`. */
  readonly path: string;
  readonly reason: string;
}

export type GameResult<State = unknown, GameMove = unknown> = Result<Game<State, GameMove>, GameError>;
