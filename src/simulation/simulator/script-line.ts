/**
 * Formats moves the way authors write them in content, for example in a figure's script. Test transcripts use the same
 * lines. For the sentences that learners read, see `sentence.ts`.
 */
import { unreachable } from '#base/assert.ts';
import type { Move } from './move.ts';
import { nodeName } from './node-name.ts';
import type { AnyProtocol, NodeId } from './protocol.ts';
import type { Packet, RunConfig, World } from './world.ts';

/**
 * The start of each kind of fault's script line, shared by the code that writes scripts and the code that reads them.
 */
export const faultLinePrefixes = {
  crashes: 'Crash ',
  pauses: 'Pause ',
  drops: 'Lose ',
  duplicates: 'Deliver a copy of ',
  cuts: 'Cut the link ',
} as const;

/** For example "Deliver RequestVote(term 2) from A to B", with no full stop. `world` is the world before the move. */
export function formatScriptLine<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: Pick<World<P>, 'requestsMade'>,
  move: Move<P>,
): string {
  const { labels } = config.protocol;
  const getName = (node: NodeId): string => nodeName(config, node);
  switch (move.kind) {
    case 'deliver':
      return `Deliver ${formatPacket(config, move.packet)}`;
    case 'duplicate':
      return `${faultLinePrefixes.duplicates}${formatPacket(config, move.packet)}`;
    case 'drop':
      return `${faultLinePrefixes.drops}${formatPacket(config, move.packet)}`;
    case 'fire':
      return `${getName(move.node)}’s ${labels.timer(move.timer)} fires`;
    case 'request': {
      const request = config.requests[move.node]?.[world.requestsMade[move.node] ?? 0];
      return `${getName(move.node)} asks: ${request === undefined ? 'nothing' : labels.request(request)}`;
    }
    case 'tick':
      return `${getName(move.node)}’s clock ticks`;
    case 'crash':
      return `${faultLinePrefixes.crashes}${getName(move.node)}`;
    case 'restart':
      return `Restart ${getName(move.node)}`;
    case 'pause':
      return `${faultLinePrefixes.pauses}${getName(move.node)}`;
    case 'resume':
      return `Resume ${getName(move.node)}`;
    case 'cut':
      return `${faultLinePrefixes.cuts}between ${getName(move.between[0])} and ${getName(move.between[1])}`;
    case 'heal':
      return `Heal the link between ${getName(move.between[0])} and ${getName(move.between[1])}`;
    default:
      return unreachable(move);
  }
}

const formatPacket = <P extends AnyProtocol>(config: RunConfig<P>, { from, to, message }: Packet<P>): string =>
  `${config.protocol.labels.message(message)} from ${nodeName(config, from)} to ${nodeName(config, to)}`;
