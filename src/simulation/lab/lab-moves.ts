/** What the reader can do to a node, a message or the network, at a given moment. */
import { listMoveHandles } from '#simulation/simulator/board.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { isLinkCut, type Packet, type World } from '#simulation/simulator/world.ts';
import { toHealMoves, toNodePair, findCutOffNodes, findLinksToReconnect } from './cut-links.ts';
import type { LabConfig } from './lab-config.ts';

type AnyMove = Move<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;

/** One tap may take several moves: whoever cuts off a server cuts all of its links. */
export interface LabMove {
  /** The words on its button. */
  readonly verb: string;
  readonly moves: readonly AnyMove[];
}

/** Faults come first, because they are what most readers tap a node for. */
export function listNodeMoves(setUp: LabConfig, world: AnyWorld, node: NodeId): readonly LabMove[] {
  const { order, timed, config } = setUp;
  const own = listPossibleMoves(config, world).filter(
    (move) => 'node' in move && move.node === node && (move.kind !== 'tick' || timed.clockRates !== undefined),
  );
  const isStep = ({ kind }: AnyMove): boolean => kind === 'fire' || kind === 'request' || kind === 'tick';
  const isAlone = order.length > 2 ? findCutOffNodes(world, order).includes(node) : world.cuts.length > 0;
  return [
    ...own.filter((move) => !isStep(move)).map((move) => single(setUp, world, move)),
    isAlone
      ? { verb: 'Reconnect', moves: toHealMoves(findLinksToReconnect(world, node, order)) }
      : { verb: 'Cut off', moves: buildPartitionMoves(setUp, world, [node]) },
    ...own.filter(isStep).map((move) => single(setUp, world, move)),
  ];
}

export const listPacketMoves = (setUp: LabConfig, world: AnyWorld, packet: Packet<AnyProtocol>): readonly LabMove[] =>
  listPossibleMoves(setUp.config, world)
    .filter((move) => 'packet' in move && move.packet === packet)
    .map((move) => single(setUp, world, move));

/** Cuts one link, or lets it work again. */
export const toggleLinkMove = (world: AnyWorld, one: NodeId, other: NodeId): AnyMove => ({
  kind: isLinkCut(world, one, other) ? 'heal' : 'cut',
  between: toNodePair(one, other),
});

/** Cuts every link between these nodes and the rest. */
export const buildPartitionMoves = (
  { order }: LabConfig,
  world: AnyWorld,
  side: readonly NodeId[],
): readonly AnyMove[] =>
  side.flatMap((one) =>
    order
      .filter((other) => !side.includes(other) && !isLinkCut(world, one, other))
      .map((other) => toggleLinkMove(world, one, other)),
  );

function single({ config }: LabConfig, world: AnyWorld, move: AnyMove): LabMove {
  if (move.kind === 'resume') return { verb: 'Resume', moves: [move] };
  const [handle] = listMoveHandles(config, world, move);
  return { verb: handle && 'verb' in handle ? handle.verb : move.kind, moves: [move] };
}
