/** The buttons below the strip: the named actions, one for each other move of a machine, and the faults. */
import type { BoardState, MoveHandle } from '#simulation/simulator/board.ts';
import type { FaultBudget } from '#simulation/simulator/world.ts';
import { FAULT_BUTTONS, listHandleFaults, isBoardFault, type BoardFault } from './faults.ts';
import type { BoardButton, MoveOffer } from './move-offer.ts';

export interface ActionButton extends BoardButton {
  /** A fault makes no move until its target is tapped. */
  readonly fault?: BoardFault;
  readonly isDisabled: boolean;
}

export interface ActionButtonConfig {
  /** The labels of the named actions, in order. */
  readonly actions: readonly string[];
  /** The faults that have a button even while they aren't possible, until they're used up. */
  readonly faults: readonly BoardFault[];
}

/** With a `budget`, each fault says how many are left. */
export function buildActionButtons(
  offer: MoveOffer,
  { actions, faults }: ActionButtonConfig,
  budget?: FaultBudget,
): readonly ActionButton[] {
  const { state, moves, forbidden = [] } = offer;
  const all = [
    ...moves.map(({ index, handles: [handle] }) => ({
      label: handle && labelFor(handle, state),
      index,
      isDisabled: false,
    })),
    ...forbidden.map(({ handle, rule }) => ({ label: labelFor(handle, state), refusal: rule, isDisabled: true })),
  ].flatMap(({ label, ...button }, place, options): ActionButton | [] => {
    const twins = options.slice(0, place).filter((other) => other.label === label).length;
    return label === undefined ? [] : { ...button, label, key: `${label} ${twins}` };
  });
  const possible = listHandleFaults(moves.flatMap(({ handles }) => handles));
  const left = faults.filter((fault) => budget?.[FAULT_BUTTONS[fault].budget] !== 0);
  return [
    ...actions.flatMap((label) => all.filter((button) => button.label === label)),
    ...all.filter(({ label }) => !actions.includes(label)),
    ...[...new Set([...left, ...possible])].map((fault): ActionButton => {
      const count = budget?.[FAULT_BUTTONS[fault].budget] ?? Infinity;
      const label = FAULT_BUTTONS[fault].label;
      const detail = count === Infinity ? undefined : `${count} left`;
      return { key: fault, label, detail, fault, isDisabled: !possible.includes(fault), refusal: whyNot(fault, offer) };
    }),
  ];
}

/** Messages and the targets of faults have their buttons in the lanes. */
function labelFor(handle: MoveHandle, { nodes }: BoardState): string | undefined {
  if (handle.on === 'board') return handle.verb;
  if (handle.on === 'message' || isBoardFault(handle.kind)) return undefined;
  const name = nodes[handle.node]?.name;
  if (handle.kind === 'tick') return `${name}: clock +1`;
  if (handle.kind === 'restart') return `Restart ${name}`;
  if (handle.kind === 'resume') return `Resume ${name}`;
  return handle.kind === 'heal' ? handle.verb.replace(' to ', ` from ${name} to `) : handle.verb;
}

function whyNot(fault: BoardFault, { state, forbidden }: MoveOffer): string {
  const refusal = `You can’t ${FAULT_BUTTONS[fault].label.toLowerCase()} now`;
  if ((fault === 'drop' || fault === 'duplicate') && state.messages.length === 0) {
    return `${refusal}, because nothing is in flight.`;
  }
  return forbidden?.find(({ handle }) => listHandleFaults([handle]).includes(fault))?.rule ?? `${refusal}.`;
}
