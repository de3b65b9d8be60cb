/** What the reader can do to a node, a message or the network, at a given moment. */
import { handlesOf } from '#simulation/simulator/board.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { moves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { isCut, type Packet, type World } from '#simulation/simulator/world.ts';
import { healing, linkOf, nodesCutOff, reconnecting } from './cut-links.ts';
import type { LabSetUp } from './lab-config.ts';

type AnyMove = Move<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;

/** One tap may take several moves: whoever cuts off a server cuts all of its links. */
export interface LabMove {
  /** The words on its button. */
  readonly verb: string;
  readonly moves: readonly AnyMove[];
}

/** Faults come first, because they are what most readers tap a node for. */
export function nodeMoves(setUp: LabSetUp, world: AnyWorld, node: NodeId): readonly LabMove[] {
  const { order, timed, config } = setUp;
  const own = moves(config, world).filter(
    (move) => 'node' in move && move.node === node && (move.kind !== 'tick' || timed.clockRates !== undefined),
  );
  const isStep = ({ kind }: AnyMove): boolean => kind === 'fire' || kind === 'request' || kind === 'tick';
  const isAlone = order.length > 2 ? nodesCutOff(world, order).includes(node) : world.cuts.length > 0;
  return [
    ...own.filter((move) => !isStep(move)).map((move) => single(setUp, world, move)),
    isAlone
      ? { verb: 'Reconnect', moves: healing(reconnecting(world, node, order)) }
      : { verb: 'Cut off', moves: splitting(setUp, world, [node]) },
    ...own.filter(isStep).map((move) => single(setUp, world, move)),
  ];
}

export const packetMoves = (setUp: LabSetUp, world: AnyWorld, packet: Packet<AnyProtocol>): readonly LabMove[] =>
  moves(setUp.config, world)
    .filter((move) => 'packet' in move && move.packet === packet)
    .map((move) => single(setUp, world, move));

/** Cuts one link, or lets it work again. */
export const linkMove = (world: AnyWorld, one: NodeId, other: NodeId): AnyMove => ({
  kind: isCut(world, one, other) ? 'heal' : 'cut',
  between: linkOf(one, other),
});

/** Cuts every link between these nodes and the rest. */
export const splitting = ({ order }: LabSetUp, world: AnyWorld, side: readonly NodeId[]): readonly AnyMove[] =>
  side.flatMap((one) =>
    order
      .filter((other) => !side.includes(other) && !isCut(world, one, other))
      .map((other) => linkMove(world, one, other)),
  );

function single({ config }: LabSetUp, world: AnyWorld, move: AnyMove): LabMove {
  if (move.kind === 'resume') return { verb: 'Resume', moves: [move] };
  const [handle] = handlesOf(config, world, move);
  return { verb: handle && 'verb' in handle ? handle.verb : move.kind, moves: [move] };
}
