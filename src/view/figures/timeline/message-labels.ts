/** Labels the buttons of the messages in flight, so that no two read the same. */
import type { RunTimeline } from '#content/simulations/run-timeline.ts';
import { getDistinctMessageLabel } from '#view/figures/board/chips.ts';
import { rewordLabel } from '#simulation/puzzles/phrases.ts';
import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';

export interface LabelledMessage {
  readonly message: BoardMessage;
  readonly label: string;
  /** As much of its route as it takes to tell the message from the others. */
  readonly detail: string | undefined;
}

/** Two names with this many letters in total fit on one line of a button. */
const SHORT_NAMES = 6;

export function labelMessages(state: BoardState, timeline: RunTimeline): readonly LabelledMessage[] {
  const labelled = state.messages.map((message) => {
    const full = getDistinctMessageLabel([message], state.messages);
    return { message, label: (full === message.brief && rewordLabel(full, timeline)) || full };
  });
  return labelled.map(({ message, label }) => {
    const alike = labelled.filter((other) => other.label === label).map((other) => other.message);
    const parts = [describeRoute(message, alike, state), describeOrder(message, alike)];
    return { message, label, detail: parts.filter(Boolean).join(', ') || undefined };
  });
}

/**
 * With two lanes, the route is obvious. With long names, a phone only has room for one end, which is the sender unless that
 * has sent the same to several receivers. `alike` has all messages with this label, including this one.
 */
function describeRoute({ from, to }: BoardMessage, alike: readonly BoardMessage[], { nodes }: BoardState): string {
  const sender = nodes[from]?.name ?? '';
  const receiver = nodes[to]?.name ?? '';
  const hasOtherSender = alike.some((other) => other.from !== from);
  const hasOtherReceiver = alike.some((other) => other.from === from && other.to !== to);
  if (nodes.length <= 2 && !hasOtherSender && !hasOtherReceiver) return '';
  const isShort = sender.length + receiver.length <= SHORT_NAMES;
  if (isShort || (hasOtherSender && hasOtherReceiver)) return `${sender} to ${receiver}`;
  return hasOtherReceiver ? `to ${receiver}` : `from ${sender}`;
}

/** Messages that also share their route are numbered. */
function describeOrder(message: BoardMessage, alike: readonly BoardMessage[]): string {
  const twins = alike.filter(({ from, to }) => from === message.from && to === message.to);
  return twins.length > 1 ? `${twins.indexOf(message) + 1} of ${twins.length}` : '';
}
