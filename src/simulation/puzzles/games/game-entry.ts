import type { ExampleOptions, Observations } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { ForbiddenMove, MoveHandle, BoardState } from '#simulation/simulator/board.ts';

/** What a step draws on the diagram when it is made. A node is given by the index of its column. */
export type GameDiagramEvent =
  | { readonly kind: 'message'; readonly from: number; readonly to: number; readonly label: string }
  | { readonly kind: 'local'; readonly node: number; readonly label: string };

/** How a game shows its states and names its steps. */
export interface GamePresentation<State, GameMove> {
  /** Describes a step in a sentence without its full stop. `state` is the state before the step. */
  readonly describeMove: (state: State, step: GameMove) => string;
  /** In a hand-written game: what a step has led to and why, without its full stop. `null` if `say` tells it all. */
  readonly explainMove?: (before: State, step: GameMove, after: State) => string | null;
  readonly board: (state: State) => BoardState;
  /** Where on the board a step is made. */
  readonly handles: (state: State, step: GameMove) => readonly MoveHandle[];
  /** The moves that a rule forbids at the moment. The board shows them with that rule. */
  readonly forbidden?: (state: State) => readonly ForbiddenMove[];
  /** The names by which a puzzle can allow or forbid a step, starting with its kind: `fire`, `fire: retry timer`. */
  readonly listMoveNames: (step: GameMove) => readonly string[];
}

export interface GameRules<State, GameMove> extends GamePresentation<State, GameMove> {
  readonly system: System<State, GameMove>;
  /** The columns of the diagram, in order. */
  readonly nodes: readonly string[];
  /** The limits that keep the system finite, in words, one limit each. */
  readonly bounds: readonly string[];
  readonly observations: Observations<State>;
  readonly invariants: readonly Invariant<State>[];
  readonly draw: (before: State, step: GameMove, after: State) => readonly GameDiagramEvent[];
}

export interface GameEntry<State = unknown, GameMove = unknown> {
  readonly id: string;
  readonly name: string;
  /** Where the system is described. */
  readonly source: string;
  readonly brokenRules: Readonly<Record<string, string>>;
  readonly sizes?: readonly number[];
  /** Further options by name, with their default values. */
  readonly options?: ExampleOptions;
  readonly game: (broken?: string, size?: number, options?: ExampleOptions) => GameRules<State, GameMove>;
}
