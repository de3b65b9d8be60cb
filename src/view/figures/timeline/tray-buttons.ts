/** Builds the buttons at the bottom of the lanes, for the in-flight messages or for a fault's targets. */
import type { RunTimeline } from '#content/simulations/run-timeline.ts';
import { listMoveChoices, filterForbiddenMoves } from '#view/figures/board-model/move-choices.ts';
import { describeMessageStatus } from '#view/figures/board-model/describe-messages.ts';
import type { BoardMessage } from '#simulation/simulator/board.ts';
import type { BoardFault } from './faults.ts';
import { labelMessages } from './message-labels.ts';
import type { BoardButton, MoveOffer } from './move-offer.ts';

export interface TrayButton extends BoardButton {
  /** The index of the machine whose lane the button is in. */
  readonly group: number;
  readonly kind: 'message' | 'machine';
  /** Whether the message can no longer change anything. */
  readonly isIdle?: boolean | undefined;
}

/**
 * Each message's button goes in its receiver's lane. Once a `fault` is selected, the buttons are its targets instead.
 */
export const buildTrayButtons = (
  offer: MoveOffer,
  timelineOptions: RunTimeline,
  fault?: BoardFault,
): readonly TrayButton[] => [
  ...(fault ? buildMachineTargets(offer, fault) : []),
  ...buildMessageButtons(offer, timelineOptions, fault),
];

function buildMessageButtons(
  { state, moves, forbidden = [] }: MoveOffer,
  timelineOptions: RunTimeline,
  fault?: BoardFault,
): readonly TrayButton[] {
  const moveKind = fault ?? 'deliver';
  return labelMessages(state, timelineOptions).flatMap(({ message, label, detail }): TrayButton | [] => {
    const { key, to, isIdle } = message;
    const move = listMoveChoices(moves, key).find(({ kind }) => kind === moveKind)?.move;
    const rule = filterForbiddenMoves(forbidden, key).find(
      ({ handle }) => handle.on === 'message' && handle.kind === moveKind,
    )?.rule;
    if (fault && !move && rule === undefined) return [];
    const refusal = rule ?? describeMessageStatus(message, state, true);
    return { key, group: to, kind: 'message', label, detail, isIdle, move, refusal };
  });
}

/**
 * Messages that were sent in both directions have an envelope on each side of the sender. Returns the keys of those on
 * the tapped side, or all keys if that side has none. `xFraction` is the tap's position as a fraction of the canvas
 * width.
 */
export function findTappedMessageKeys(
  messages: readonly BoardMessage[],
  lanes: readonly number[],
  xFraction: number,
): readonly string[] {
  // The tap's position in lanes, where 0 is the first lane's line and 1 is the second's.
  const tappedLanePosition = xFraction * lanes.length - 0.5;
  const messagesOnTappedSide = messages.filter(
    ({ from, to }) => (lanes.indexOf(to) - lanes.indexOf(from)) * (tappedLanePosition - lanes.indexOf(from)) > 0,
  );
  return (messagesOnTappedSide.length > 0 ? messagesOnTappedSide : messages).map(({ key }) => key);
}

/**
 * Builds a button for each machine or link that the fault can hit. A link's button goes in the lane of its first end,
 * and names both ends.
 */
function buildMachineTargets({ state, moves, forbidden = [] }: MoveOffer, fault: BoardFault): readonly TrayButton[] {
  const candidates = [
    ...moves.map((move) => ({ handle: move.handles[0], move, refusal: undefined })),
    ...forbidden.map(({ handle, rule }) => ({ handle, move: undefined, refusal: rule })),
  ];
  return candidates.flatMap(({ handle, ...candidate }): TrayButton | [] => {
    if (handle?.on !== 'node' || handle.kind !== fault) return [];
    const { node, verb } = handle;
    const name = state.nodes[node]?.name;
    const [action = verb, otherEnd] = verb.split(' to ');
    const buttonText =
      fault === 'cut' ? { label: action, detail: `${name} to ${otherEnd}` } : { label: `${verb} ${name}` };
    return { ...candidate, ...buttonText, key: `${node} ${verb}`, group: node, kind: 'machine' };
  });
}
