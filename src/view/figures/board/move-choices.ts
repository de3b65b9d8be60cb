/** Sorts the possible moves by the node or message on which they are made. */
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { ForbiddenMove, MoveHandle } from '#simulation/simulator/board.ts';

/** A move with the words on its button. */
export interface MoveChoice {
  readonly index: number;
  readonly verb: string;
  readonly kind: Exclude<MoveHandle, { on: 'board' }>['kind'];
}

/** A node by its number, or a message by its key. */
export type MoveTarget = number | string;

export const isHandleOnTarget = (handle: MoveHandle, thing: MoveTarget): boolean =>
  (handle.on === 'message' && handle.key === thing) || (handle.on === 'node' && handle.node === thing);

/** Every node and message asks this at every render, so it makes no list for each of the many moves. */
export function listMoveChoices(moves: readonly BoardMove[], thing: MoveTarget): readonly MoveChoice[] {
  const choices: MoveChoice[] = [];
  for (const { index, handles } of moves) {
    for (const handle of handles) {
      if (handle.on !== 'board' && isHandleOnTarget(handle, thing))
        choices.push({ index, verb: handle.verb, kind: handle.kind });
    }
  }
  return choices;
}

export const filterForbiddenMoves = (
  forbidden: readonly ForbiddenMove[],
  thing: MoveTarget,
): readonly ForbiddenMove[] => forbidden.filter(({ handle }) => isHandleOnTarget(handle, thing));

export const findDeliveryMove = (moves: readonly BoardMove[], key: string): MoveChoice | undefined =>
  listMoveChoices(moves, key).find(({ kind }) => kind === 'deliver');

/** Beside A, "A’s election timer runs out" needs no name. */
export function stripSubject(verb: string, name: string): string {
  const subject = [`${name} `, `${name}’s `, `${name}’ `].find((start) => verb.startsWith(start)) ?? '';
  return verb.slice(subject.length);
}
