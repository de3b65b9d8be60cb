/** Sorts the possible moves by the node or message on which they are made. */
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { ForbiddenMove, Handle } from '#simulation/simulator/board.ts';

/** A move with the words on its button. */
export interface Choice {
  readonly index: number;
  readonly verb: string;
  readonly kind: Exclude<Handle, { on: 'board' }>['kind'];
}

/** A node by its number, or a message by its key. */
export type Thing = number | string;

export const isOn = (handle: Handle, thing: Thing): boolean =>
  (handle.on === 'message' && handle.key === thing) || (handle.on === 'node' && handle.node === thing);

/** Every node and message asks this at every render, so it makes no list for each of the many moves. */
export function choicesOn(moves: readonly BoardMove[], thing: Thing): readonly Choice[] {
  const choices: Choice[] = [];
  for (const { index, handles } of moves) {
    for (const handle of handles) {
      if (handle.on !== 'board' && isOn(handle, thing)) choices.push({ index, verb: handle.verb, kind: handle.kind });
    }
  }
  return choices;
}

export const forbiddenOn = (forbidden: readonly ForbiddenMove[], thing: Thing): readonly ForbiddenMove[] =>
  forbidden.filter(({ handle }) => isOn(handle, thing));

export const deliveryOf = (moves: readonly BoardMove[], key: string): Choice | undefined =>
  choicesOn(moves, key).find(({ kind }) => kind === 'deliver');

/** Beside A, "A’s election timer runs out" needs no name. */
export function withoutSubject(verb: string, name: string): string {
  const subject = [`${name} `, `${name}’s `, `${name}’ `].find((start) => verb.startsWith(start)) ?? '';
  return verb.slice(subject.length);
}
