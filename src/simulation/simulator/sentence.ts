/** Describes moves to learners, as complete sentences with no full stop. */
import { unreachable } from '#base/assert.ts';
import type { Move } from './move.ts';
import { nodeName } from './node-name.ts';
import type { AnyProtocol, NodeId, RequestOf } from './protocol.ts';
import type { Packet, RunConfig, World } from './world.ts';

/** For example "A’s request for a vote in term 1 reaches B". `world` is the world before the move. */
export function moveSentence<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: Pick<World<P>, 'requestsMade'>,
  move: Move<P>,
): string {
  const { labels } = config.protocol;
  const getName = (node: NodeId): string => nodeName(config, node);
  switch (move.kind) {
    case 'deliver':
      return `${describePacket(config, move.packet)} reaches ${getName(move.packet.to)}`;
    case 'duplicate':
      return `A copy of ${describePacket(config, move.packet)} reaches ${getName(move.packet.to)}`;
    case 'drop':
      return `${describePacket(config, move.packet)} is lost on its way to ${getName(move.packet.to)}`;
    case 'fire':
      return (
        labels.timerSentence?.(move.timer, getName(move.node)) ??
        `${toPossessive(getName(move.node))} ${labels.timer(move.timer)} runs out`
      );
    case 'request': {
      // A request move doesn't carry its request, so look up this node's next one. It exists if the move is legal.
      const request = config.requests[move.node]?.[world.requestsMade[move.node] ?? 0] as RequestOf<P>;
      return labels.requestSentence(request, getName(move.node));
    }
    case 'tick':
      return `${toPossessive(getName(move.node))} clock ticks`;
    case 'crash':
      return `${getName(move.node)} crashes`;
    case 'restart':
      return `${getName(move.node)} restarts`;
    case 'pause':
      return `${getName(move.node)} pauses`;
    case 'resume':
      return `${getName(move.node)} continues`;
    case 'cut':
      return `The link between ${getName(move.between[0])} and ${getName(move.between[1])} is cut`;
    case 'heal':
      return `The link between ${getName(move.between[0])} and ${getName(move.between[1])} works again`;
    default:
      return unreachable(move);
  }
}

/** For example "A’s request for a vote in term 1". */
export const describePacket = <P extends AnyProtocol>(config: RunConfig<P>, { from, message }: Packet<P>): string =>
  `${toPossessive(nodeName(config, from))} ${config.protocol.labels.describeMessage(message).noun}`;

/** "Shop" becomes "Shop’s", but "Orders" becomes "Orders’". */
const toPossessive = (name: string): string => `${name}’${name.endsWith('s') ? '' : 's'}`;
