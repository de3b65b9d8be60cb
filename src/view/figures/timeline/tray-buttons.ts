/** The buttons at the end of the lanes: the messages in flight, or the targets of a fault. */
import type { RunTimeline } from '#content/simulations/run-timeline.ts';
import { listMoveChoices, filterForbiddenMoves } from '#view/figures/board/move-choices.ts';
import { describeMessageStatus } from '#view/figures/board/describe-messages.ts';
import type { BoardMessage } from '#simulation/simulator/board.ts';
import type { BoardFault } from './faults.ts';
import { labelMessages } from './message-labels.ts';
import type { BoardButton, MoveOffer } from './move-offer.ts';

export interface TrayButton extends BoardButton {
  /** The machine in whose lane it stands. */
  readonly group: number;
  readonly kind: 'message' | 'machine';
  readonly isIdle?: boolean | undefined;
}

/** Each message stands in its receiver's lane. Once a `fault` is chosen, the buttons are its targets. */
export const buildTrayButtons = (
  offer: MoveOffer,
  timeline: RunTimeline,
  fault?: BoardFault,
): readonly TrayButton[] => [...(fault ? machineTargets(offer, fault) : []), ...messageButtons(offer, timeline, fault)];

function messageButtons(
  { state, moves, forbidden = [] }: MoveOffer,
  timeline: RunTimeline,
  fault?: BoardFault,
): readonly TrayButton[] {
  const wanted = fault ?? 'deliver';
  return labelMessages(state, timeline).flatMap(({ message, label, detail }): TrayButton | [] => {
    const { key, to, isIdle } = message;
    const index = listMoveChoices(moves, key).find(({ kind }) => kind === wanted)?.index;
    const rule = filterForbiddenMoves(forbidden, key).find(
      ({ handle }) => handle.on === 'message' && handle.kind === wanted,
    )?.rule;
    if (fault && index === undefined && rule === undefined) return [];
    const refusal = rule ?? describeMessageStatus(message, state, true);
    return { key, group: to, kind: 'message', label, detail, isIdle, index, refusal };
  });
}

/** Messages that were `sent` both ways have an envelope on each side of their sender. Returns the keys on the tapped side. */
export function findTappedMessageKeys(
  sent: readonly BoardMessage[],
  lanes: readonly number[],
  share: number,
): readonly string[] {
  const tapped = share * lanes.length - 0.5;
  const near = sent.filter(
    ({ from, to }) => (lanes.indexOf(to) - lanes.indexOf(from)) * (tapped - lanes.indexOf(from)) > 0,
  );
  return (near.length > 0 ? near : sent).map(({ key }) => key);
}

/** A link has two ends, but only gets a button at the first, which names both. */
function machineTargets({ state, moves, forbidden = [] }: MoveOffer, fault: BoardFault): readonly TrayButton[] {
  const options = [
    ...moves.map(({ index, handles: [handle] }) => ({ handle, index, refusal: undefined })),
    ...forbidden.map(({ handle, rule }) => ({ handle, index: undefined, refusal: rule })),
  ];
  return options.flatMap(({ handle, ...option }): TrayButton | [] => {
    if (handle?.on !== 'node' || handle.kind !== fault) return [];
    const { node, verb } = handle;
    const name = state.nodes[node]?.name;
    const [action = verb, otherEnd] = verb.split(' to ');
    const words = fault === 'cut' ? { label: action, detail: `${name} to ${otherEnd}` } : { label: `${verb} ${name}` };
    return { ...option, ...words, key: `${node} ${verb}`, group: node, kind: 'machine' };
  });
}
