/**
 * How authors write a move in the content, for example in the script of a figure. These lines are also what the
 * transcripts of the tests consist of. For what learners read, see `sentence.ts`.
 */
import { unreachable } from '#base/assert.ts';
import type { Move } from './move.ts';
import { nodeName } from './node-name.ts';
import type { AnyProtocol, NodeId } from './protocol.ts';
import type { Packet, RunConfig, World } from './world.ts';

/** How the line of each kind of fault begins, for whoever writes or reads a script. */
export const faultLinePrefixes = {
  crashes: 'Crash ',
  pauses: 'Pause ',
  drops: 'Lose ',
  duplicates: 'Deliver a copy of ',
  cuts: 'Cut the link ',
} as const;

/** Such as "Deliver RequestVote(term 2) from A to B", without a full stop. `world` is the world before the move. */
export function formatScriptLine<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: Pick<World<P>, 'requestsMade'>,
  move: Move<P>,
): string {
  const { labels } = config.protocol;
  const name = (node: NodeId): string => nodeName(config, node);
  switch (move.kind) {
    case 'deliver':
      return `Deliver ${packetText(config, move.packet)}`;
    case 'duplicate':
      return `${faultLinePrefixes.duplicates}${packetText(config, move.packet)}`;
    case 'drop':
      return `${faultLinePrefixes.drops}${packetText(config, move.packet)}`;
    case 'fire':
      return `${name(move.node)}’s ${labels.timer(move.timer)} fires`;
    case 'request': {
      const request = config.requests[move.node]?.[world.requestsMade[move.node] ?? 0];
      return `${name(move.node)} asks: ${request === undefined ? 'nothing' : labels.request(request)}`;
    }
    case 'tick':
      return `${name(move.node)}’s clock ticks`;
    case 'crash':
      return `${faultLinePrefixes.crashes}${name(move.node)}`;
    case 'restart':
      return `Restart ${name(move.node)}`;
    case 'pause':
      return `${faultLinePrefixes.pauses}${name(move.node)}`;
    case 'resume':
      return `Resume ${name(move.node)}`;
    case 'cut':
      return `${faultLinePrefixes.cuts}between ${name(move.between[0])} and ${name(move.between[1])}`;
    case 'heal':
      return `Heal the link between ${name(move.between[0])} and ${name(move.between[1])}`;
    default:
      return unreachable(move);
  }
}

const packetText = <P extends AnyProtocol>(config: RunConfig<P>, { from, to, message }: Packet<P>): string =>
  `${config.protocol.labels.message(message)} from ${nodeName(config, from)} to ${nodeName(config, to)}`;
