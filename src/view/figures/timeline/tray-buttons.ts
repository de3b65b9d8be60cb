/** Sorts the possible moves into buttons below the lanes. The order of the moves themselves stays as it is. */
import { capitalized } from '#base/capitalized.ts';
import type { BoardMove } from '#figures/play/board-move.ts';
import { choicesOn, withoutSubject } from '#figures/stage/choices.ts';
import { messageWords } from '#figures/stage/message-words.ts';
import type { BoardState } from '#simulator/board.ts';
import { isFault, type Fault } from './faults.ts';

export interface TrayButton {
  /** It stays the same from one position to the next, unlike the index of a move. */
  readonly key: string;
  readonly node: number;
  readonly kind: 'message' | 'action';
  readonly label: string;
  readonly detail?: string;
  /** The move that a tap makes, if there is one. */
  readonly index: number | undefined;
  /** What a tap says if it makes no move. */
  readonly refusal?: string;
}

export interface SlottedButton extends TrayButton {
  /** Counted from the bottom of its lane, so that a further row moves no button. */
  readonly slot: number;
}

/** Each waiting message stands below its receiver. Once a `fault` is chosen, the buttons are its targets. */
export function trayButtons(state: BoardState, moves: readonly BoardMove[], fault?: Fault): readonly TrayButton[] {
  const actions = state.nodes.flatMap(({ name }, node) =>
    choicesOn(moves, node)
      .filter(({ kind }) => (fault ? kind === fault : !isFault(kind)))
      .map(({ index, verb, kind }): TrayButton => {
        const label =
          kind === 'crash' || kind === 'pause' ? `${verb} ${name}` : capitalized(withoutSubject(verb, name));
        return { key: `${node} ${verb}`, node, kind: 'action', label, index };
      }),
  );
  const messages = state.messages.map((message): TrayButton => ({
    key: message.key,
    node: message.to,
    kind: 'message',
    label: message.brief,
    detail: `from ${state.nodes[message.from]?.name}`,
    index: choicesOn(moves, message.key).find(({ kind }) => kind === (fault ?? 'deliver'))?.index,
    refusal: messageWords(message, state, true),
  }));
  return [...actions, ...messages].filter(({ index }) => !fault || index !== undefined);
}

/** A button keeps the slot that it had among the `earlier` ones, and a new one takes the lowest that is free. */
export function slotted(buttons: readonly TrayButton[], earlier: readonly SlottedButton[]): readonly SlottedButton[] {
  const slots = new Map(earlier.map(({ key, slot }) => [key, slot]));
  return buttons.map((button) => {
    const neighbours = buttons.filter((other) => other !== button && other.node === button.node);
    const taken = new Set(neighbours.map(({ key }) => slots.get(key)));
    let slot = slots.get(button.key) ?? 0;
    while (taken.has(slot)) slot++;
    slots.set(button.key, slot);
    return { ...button, slot };
  });
}
