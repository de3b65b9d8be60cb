/** Sorts the possible moves into buttons below the lanes. The order of the moves themselves stays as it is. */
import { capitalized } from '#base/capitalized.ts';
import type { BoardMove } from '#figures/play/board-move.ts';
import { choicesOn, forbiddenOn, withoutSubject, type Choice, type Thing } from '#figures/stage/choices.ts';
import { messageWords } from '#figures/stage/message-words.ts';
import type { BoardState, ForbiddenMove } from '#simulator/board.ts';
import { isFault, type Fault } from './faults.ts';
import { distinctLabel } from '#figures/stage/chips.ts';

export interface TrayButton {
  /** It stays the same from one position to the next, unlike the index of a move. */
  readonly key: string;
  readonly node: number;
  readonly kind: 'message' | 'action';
  readonly label: string;
  readonly detail?: string;
  readonly isIdle?: boolean | undefined;
  /** The move that a tap makes, if there is one. */
  readonly index: number | undefined;
  /** What a tap says if it makes no move. */
  readonly refusal: string | undefined;
}

export interface SlottedButton extends TrayButton {
  /** Counted from the bottom of its lane, so that a further row moves no button. */
  readonly slot: number;
}

/** A position, and what can and cannot be done in it. */
export interface Offer {
  readonly state: BoardState;
  readonly moves: readonly BoardMove[];
  readonly forbidden?: readonly ForbiddenMove[] | undefined;
}

/** A move with its index, or a forbidden one with its rule. */
type Option = Omit<Choice, 'index'> & { readonly index?: number; readonly rule?: string };

const optionsOn = ({ moves, forbidden = [] }: Offer, thing: Thing): readonly Option[] => [
  ...choicesOn(moves, thing),
  ...forbiddenOn(forbidden, thing).flatMap(({ handle, rule }) =>
    handle.on === 'board' ? [] : { verb: handle.verb, kind: handle.kind, rule },
  ),
];

/** Each waiting message stands below its receiver. Once a `fault` is chosen, the buttons are its targets. */
export function trayButtons(offer: Offer, fault?: Fault): readonly TrayButton[] {
  const { state } = offer;
  const actions = state.nodes.flatMap(({ name }, node) =>
    optionsOn(offer, node)
      .filter(({ kind }) => (fault ? kind === fault : !isFault(kind)))
      .map(({ index, verb, kind, rule }, place, all): TrayButton => {
        const label =
          kind === 'crash' || kind === 'pause' ? `${verb} ${name}` : capitalized(withoutSubject(verb, name));
        const twins = all.slice(0, place).filter((other) => other.verb === verb).length;
        return { key: `${node} ${verb} ${twins}`, node, kind: 'action', label, index, refusal: rule };
      }),
  );
  const messages = state.messages.flatMap((message): TrayButton | [] => {
    const option = optionsOn(offer, message.key).find(({ kind }) => kind === (fault ?? 'deliver'));
    if (fault && !option) return [];
    return {
      key: message.key,
      node: message.to,
      kind: 'message',
      label: distinctLabel([message], state.messages),
      detail: `from ${state.nodes[message.from]?.name}`,
      isIdle: message.isIdle,
      index: option?.index,
      refusal: option?.rule ?? messageWords(message, state, true),
    };
  });
  return [...actions, ...messages];
}

/** The controls in one sentence. */
export function whatToTap(offer: Offer): string {
  const kinds = new Set(trayButtons(offer).map(({ kind }) => kind));
  if (!kinds.has('message')) return 'Choose a machine’s next action.';
  if (kinds.has('action')) return 'Tap a message to deliver it, or tap an action.';
  return 'Tap a message below its receiver to deliver it.';
}

/** More rows scroll, and their buttons come down as soon as a slot is free. */
export const ROWS_IN_VIEW = 4;

/** A button keeps the slot that it had among the `earlier` ones, and a new one takes the lowest that is free. */
export function slotted(buttons: readonly TrayButton[], earlier: readonly SlottedButton[]): readonly SlottedButton[] {
  const slots = new Map(earlier.filter(({ slot }) => slot < ROWS_IN_VIEW).map(({ key, slot }) => [key, slot]));
  return buttons.map((button) => {
    const neighbours = buttons.filter((other) => other !== button && other.node === button.node);
    const taken = new Set(neighbours.map(({ key }) => slots.get(key)));
    let slot = slots.get(button.key) ?? 0;
    while (taken.has(slot)) slot++;
    slots.set(button.key, slot);
    return { ...button, slot };
  });
}
