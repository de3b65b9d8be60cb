/** Says in sentences how the messages on the board stand. */
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';

export const isCutBetween = ({ cuts = [] }: BoardState, from: number, to: number): boolean =>
  cuts.some((cut) => cut.includes(from) && cut.includes(to));

/** `isHeld` says that the player has no move that delivers the message. */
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

/** What a screen reader hears about the messages for one machine. */
export function describeInbox(messages: readonly BoardMessage[]): string {
  const listed = (start: string, some: readonly BoardMessage[]): string =>
    some.length === 0 ? '' : `${start}: ${some.map(({ noun }) => noun).join('; ')}.`;
  const arrived = messages.filter(({ hasArrived }) => hasArrived);
  const coming = messages.filter(({ hasArrived }) => !hasArrived);
  return [listed('Received', arrived), listed('In flight', coming)].filter(Boolean).join(' ');
}
