/** Describes the status of the board's messages in sentences. */
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';

export const isCutBetween = ({ cuts = [] }: BoardState, from: number, to: number): boolean =>
  cuts.some((cut) => cut.includes(from) && cut.includes(to));

/**
 * Returns a sentence about where a message is, or why it can't arrive. `isHeld` is true if the player has no move that
 * delivers the message.
 */
export function describeMessageStatus(
  { noun, from, to, hasArrived }: BoardMessage,
  state: BoardState,
  isHeld: boolean,
): string {
  const { name, status } = state.nodes[to] as BoardNode;
  if (hasArrived) return `${noun} has reached ${name}.`;
  if (status !== 'up') return `${noun} can’t arrive while ${name} is ${status}.`;
  if (isCutBetween(state, from, to)) return `${noun} can’t reach ${name} while the link is cut.`;
  return isHeld
    ? `The rules of this round keep ${noun} from reaching ${name} now.`
    : `${noun} is on its way to ${name}.`;
}

/** Describes the messages addressed to one node, for screen readers. */
export function describeInbox(messages: readonly BoardMessage[]): string {
  const describeGroup = (heading: string, group: readonly BoardMessage[]): string =>
    group.length === 0 ? '' : `${heading}: ${group.map(({ noun }) => noun).join('; ')}.`;
  const arrivedMessages = messages.filter(({ hasArrived }) => hasArrived);
  const inFlightMessages = messages.filter(({ hasArrived }) => !hasArrived);
  return [describeGroup('Received', arrivedMessages), describeGroup('In flight', inFlightMessages)]
    .filter(Boolean)
    .join(' ');
}
