/** Describes moves to learners, in whole sentences without their full stop. */
import { unreachable } from '#base/assert.ts';
import type { Move } from './move.ts';
import { nodeName } from './node-name.ts';
import type { AnyProtocol, NodeId, RequestOf } from './protocol.ts';
import type { Packet, RunConfig, World } from './world.ts';

/** Such as "A’s request for a vote in term 1 reaches B". `world` is the world before the move. */
export function moveSentence<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: Pick<World<P>, 'requestsMade'>,
  move: Move<P>,
): string {
  const { labels } = config.protocol;
  const name = (node: NodeId): string => nodeName(config, node);
  switch (move.kind) {
    case 'deliver':
      return `${describePacket(config, move.packet)} reaches ${name(move.packet.to)}`;
    case 'duplicate':
      return `A copy of ${describePacket(config, move.packet)} reaches ${name(move.packet.to)}`;
    case 'drop':
      return `${describePacket(config, move.packet)} is lost on its way to ${name(move.packet.to)}`;
    case 'fire':
      return (
        labels.timerSentence?.(move.timer, name(move.node)) ??
        `${possessive(name(move.node))} ${labels.timer(move.timer)} runs out`
      );
    case 'request': {
      const request = config.requests[move.node]?.[world.requestsMade[move.node] ?? 0] as RequestOf<P>;
      return labels.requestSentence(request, name(move.node));
    }
    case 'tick':
      return `${possessive(name(move.node))} clock ticks`;
    case 'crash':
      return `${name(move.node)} crashes`;
    case 'restart':
      return `${name(move.node)} restarts`;
    case 'pause':
      return `${name(move.node)} pauses`;
    case 'resume':
      return `${name(move.node)} continues`;
    case 'cut':
      return `The link between ${name(move.between[0])} and ${name(move.between[1])} is cut`;
    case 'heal':
      return `The link between ${name(move.between[0])} and ${name(move.between[1])} works again`;
    default:
      return unreachable(move);
  }
}

/** Such as "A’s request for a vote in term 1". */
export const describePacket = <P extends AnyProtocol>(config: RunConfig<P>, { from, message }: Packet<P>): string =>
  `${possessive(nodeName(config, from))} ${config.protocol.labels.describeMessage(message).noun}`;

/** "Shop’s", but "Orders’". */
const possessive = (name: string): string => `${name}’${name.endsWith('s') ? '' : 's'}`;
