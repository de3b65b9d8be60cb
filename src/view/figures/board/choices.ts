/** Sorts the possible moves by the node or message on which they are made, and picks those that take a single tap. */
import { capitalized } from '#base/capitalized.ts';
import type { BoardMove } from '#puzzles/board-moves.ts';
import type { BoardState, ForbiddenMove, Handle } from '#simulator/board.ts';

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
  for (const { index, handles } of moves)
    for (const handle of handles)
      if (handle.on !== 'board' && isOn(handle, thing)) choices.push({ index, verb: handle.verb, kind: handle.kind });
  return choices;
}

export const forbiddenOn = (forbidden: readonly ForbiddenMove[], thing: Thing): readonly ForbiddenMove[] =>
  forbidden.filter(({ handle }) => isOn(handle, thing));

export const deliveryOf = (moves: readonly BoardMove[], key: string): Choice | undefined =>
  choicesOn(moves, key).find(({ kind }) => kind === 'deliver');

/** A letter needs about so many pixels, with the room that wrapping wastes. */
const PIXELS_A_LETTER = 7.8;
const PIXELS_A_LETTER_IN_A_WORD = 6.5;
const NARROWEST_BUTTON = 62;
const MOST_BUTTONS = 3;

/** The room for the buttons of a node, at the usual size of text. */
export interface ButtonRoom {
  readonly width: number;
  /** How many lines of text a button can have. */
  readonly lines: number;
}

/** A node's moves get buttons only if all of them fit, because a single one would look like advice. Its menu always has them. */
export function nodeButtons(name: string, all: readonly Choice[], { width, lines }: ButtonRoom): readonly Choice[] {
  const choices = all.map((choice) => ({ ...choice, verb: capitalized(withoutSubject(choice.verb, name)) }));
  const needed = choices.reduce((sum, choice) => sum + buttonWidth(choice, lines), 0);
  return choices.length <= MOST_BUTTONS && needed <= width ? choices : [];
}

const ROOM_FOR_THREE = 176;

/** On a map of distances, the only node that can move may spread its buttons beyond its column. */
export function roomForButtons(
  state: BoardState,
  moves: readonly BoardMove[],
  self: number,
  column: ButtonRoom,
): ButtonRoom {
  const spreads = state.distances && moves.length > 1 && choicesOn(moves, self).length === moves.length;
  return spreads ? { ...column, width: Math.max(column.width, ROOM_FOR_THREE) } : column;
}

/** The least width of a button, at the usual size of text. */
export function buttonWidth({ verb }: Choice, lines: number): number {
  const longestWord = Math.max(...verb.split(' ').map(({ length }) => length));
  const text = Math.max((verb.length * PIXELS_A_LETTER) / lines, longestWord * PIXELS_A_LETTER_IN_A_WORD);
  return Math.max(verb.length < 8 ? 54 : NARROWEST_BUTTON, 8 + text);
}

/** Beside A, "A’s election timer runs out" needs no name. */
export function withoutSubject(verb: string, name: string): string {
  const subject = [`${name} `, `${name}’s `, `${name}’ `].find((start) => verb.startsWith(start)) ?? '';
  return verb.slice(subject.length);
}
