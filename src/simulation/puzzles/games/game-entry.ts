import type { ExampleOptions, Observations } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { ForbiddenMove, MoveHandle, BoardState } from '#simulation/simulator/board.ts';

/** Something that a move draws on the diagram. Nodes are identified by their column index. */
export type GameDiagramEvent =
  | { readonly kind: 'message'; readonly from: number; readonly to: number; readonly label: string }
  | { readonly kind: 'local'; readonly node: number; readonly label: string };

/** How a game displays its states and names its moves. */
export interface GamePresentation<State, GameMove> {
  /** Describes a move in a sentence, without the final full stop. `state` is the state before the move. */
  readonly describeMove: (state: State, move: GameMove) => string;
  /**
   * Only for hand-written games: explains a move's result and the reason for it, without the final full stop. Returns
   * `null` if there's nothing to add to `describeMove`.
   */
  readonly explainMove?: (before: State, move: GameMove, after: State) => string | null;
  readonly board: (state: State) => BoardState;
  /** Returns the places on the board where the player can make this move. */
  readonly listMoveHandles: (state: State, move: GameMove) => readonly MoveHandle[];
  /** Lists the moves that a rule currently forbids. The board shows each one with its rule. */
  readonly forbidden?: (state: State) => readonly ForbiddenMove[];
  /**
   * Lists the names that a puzzle can use to allow or forbid a move. Each starts with the move's kind. For example,
   * firing the retry timer has the names `fire` and `fire: retry timer`.
   */
  readonly listMoveNames: (move: GameMove) => readonly string[];
}

/** What a hand-written game defines. `load-game.ts` adds a puzzle's restrictions to turn it into a `Game`. */
export interface GameRules<State, GameMove> extends GamePresentation<State, GameMove> {
  readonly system: System<State, GameMove>;
  /** The node names, in the order of the diagram's columns. */
  readonly nodes: readonly string[];
  /** Descriptions of the limits that keep the system finite, one per limit. */
  readonly bounds: readonly string[];
  /** Named measurements of a state, which a puzzle's conditions can refer to. */
  readonly observations: Observations<State>;
  readonly invariants: readonly Invariant<State>[];
  /** Lists the events that a move adds to the diagram. */
  readonly draw: (before: State, move: GameMove, after: State) => readonly GameDiagramEvent[];
}

/** Describes a hand-written game and its variants, and creates the rules for a variant. */
export interface GameEntry<State = unknown, GameMove = unknown> {
  readonly id: string;
  readonly name: string;
  /** A citation for the system, such as a paper. */
  readonly source: string;
  /** The rules that can be broken, each with a sentence that describes the resulting mistake. */
  readonly brokenRules: Readonly<Record<string, string>>;
  /** The supported numbers of nodes, with the default first. */
  readonly sizes?: readonly number[];
  /** Additional options by name, with their default values. */
  readonly options?: ExampleOptions;
  /**
   * Creates the rules. `broken` is a key of `brokenRules`, `size` is one of `sizes`, and `options` overrides the
   * defaults.
   */
  readonly game: (broken?: string, size?: number, options?: ExampleOptions) => GameRules<State, GameMove>;
}
