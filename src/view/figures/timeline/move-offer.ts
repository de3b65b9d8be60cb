import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { BoardState, ForbiddenMove } from '#simulation/simulator/board.ts';

/** A position, and what can and can't be done in it. A named action is a move whose handle is on the board. */
export interface MoveOffer {
  readonly state: BoardState;
  readonly moves: readonly BoardMove[];
  readonly forbidden?: readonly ForbiddenMove[] | undefined;
}

export interface BoardButton {
  /** It stays the same from one position to the next, unlike the index of a move. */
  readonly key: string;
  readonly label: string;
  readonly detail?: string | undefined;
  /** The move that a tap makes, if there is one. */
  readonly index?: number | undefined;
  /** What a tap says if it makes no move. */
  readonly refusal?: string | undefined;
}

/** The controls in one sentence. */
export function getTapHint({ state, moves }: MoveOffer): string {
  if (state.comparesLogs) return 'Tap a server to see its moves.';
  if (state.distances) return 'Tap a site to put the leader there.';
  if (moves.every(({ handles }) => handles[0]?.on !== 'message')) return 'Tap an action to start.';
  const hasActions = moves.some(({ handles }) => handles[0]?.on !== 'message');
  return `Tap a message to deliver it${hasActions ? ', or tap an action' : ''}.`;
}

/** A button that screen readers can't see must not take the focus. */
export const preventFocusChange = (event: Event): void => event.preventDefault();
