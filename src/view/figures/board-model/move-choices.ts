/** Finds the moves that can be made on a given node or message. */
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { ForbiddenMove, MoveHandle } from '#simulation/simulator/board.ts';

/** A move, with the label for its button. */
export interface MoveChoice {
  /** The move's index among all the currently possible moves. */
  readonly index: number;
  /** The button's label. */
  readonly verb: string;
  readonly kind: Exclude<MoveHandle, { on: 'board' }>['kind'];
}

/** A node's index or a message's key. */
export type MoveTarget = number | string;

export const isHandleOnTarget = (handle: MoveHandle, target: MoveTarget): boolean =>
  (handle.on === 'message' && handle.key === target) || (handle.on === 'node' && handle.node === target);

/**
 * Lists the moves that can be made on a target. Every node and message calls this on every render, so it uses plain
 * loops to avoid allocating an array per move.
 */
export function listMoveChoices(moves: readonly BoardMove[], target: MoveTarget): readonly MoveChoice[] {
  const choices: MoveChoice[] = [];
  for (const { index, handles } of moves) {
    for (const handle of handles) {
      if (handle.on !== 'board' && isHandleOnTarget(handle, target)) {
        choices.push({ index, verb: handle.verb, kind: handle.kind });
      }
    }
  }
  return choices;
}

export const filterForbiddenMoves = (
  forbidden: readonly ForbiddenMove[],
  target: MoveTarget,
): readonly ForbiddenMove[] => forbidden.filter(({ handle }) => isHandleOnTarget(handle, target));

export const findDeliveryMove = (moves: readonly BoardMove[], key: string): MoveChoice | undefined =>
  listMoveChoices(moves, key).find(({ kind }) => kind === 'deliver');

/** Removes a node's name from the start of a label. For node A, "A’s timer runs out" becomes "timer runs out". */
export function stripSubject(label: string, name: string): string {
  const subject = [`${name} `, `${name}’s `, `${name}’ `].find((prefix) => label.startsWith(prefix)) ?? '';
  return label.slice(subject.length);
}
