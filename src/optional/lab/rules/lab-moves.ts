/** Lists what the learner can do to a node, a message or the network at a given moment. */
import { listMoveHandles } from '#simulation/simulator/board.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { isLinkCut, type Packet, type World } from '#simulation/simulator/world.ts';
import { toHealMoves, toNodePair, findCutOffNodes, findLinksToReconnect } from './cut-links.ts';
import type { LabConfig } from './lab-config.ts';

type AnyMove = Move<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;

/** One action in the lab, which may take several moves. For example, cutting off a server cuts each of its links. */
export interface LabMove {
  /** The button's label. */
  readonly verb: string;
  readonly moves: readonly AnyMove[];
}

/**
 * Lists the actions for a node. Faults come first, because they're the usual reason for tapping a node. Clock ticks are
 * only offered if the run has clock rates.
 */
export function listNodeMoves(labConfig: LabConfig, world: AnyWorld, node: NodeId): readonly LabMove[] {
  const { order, timed, config } = labConfig;
  const nodeMoves = listPossibleMoves(config, world).filter(
    (move) => 'node' in move && move.node === node && (move.kind !== 'tick' || timed.clockRates !== undefined),
  );
  const isNormalStep = ({ kind }: AnyMove): boolean => kind === 'fire' || kind === 'request' || kind === 'tick';
  // `findCutOffNodes` ignores two-node clusters, where both nodes count as cut off if their one link is cut.
  const isCutOff = order.length > 2 ? findCutOffNodes(world, order).includes(node) : world.cuts.length > 0;
  return [
    ...nodeMoves.filter((move) => !isNormalStep(move)).map((move) => toLabMove(labConfig, world, move)),
    isCutOff
      ? { verb: 'Reconnect', moves: toHealMoves(findLinksToReconnect(world, node, order)) }
      : { verb: 'Cut off', moves: buildPartitionMoves(labConfig, world, [node]) },
    ...nodeMoves.filter(isNormalStep).map((move) => toLabMove(labConfig, world, move)),
  ];
}

export const listPacketMoves = (
  labConfig: LabConfig,
  world: AnyWorld,
  packet: Packet<AnyProtocol>,
): readonly LabMove[] =>
  listPossibleMoves(labConfig.config, world)
    .filter((move) => 'packet' in move && move.packet === packet)
    .map((move) => toLabMove(labConfig, world, move));

/** Returns the move that cuts a working link, or heals a cut one. */
export const toggleLinkMove = (world: AnyWorld, nodeA: NodeId, nodeB: NodeId): AnyMove => ({
  kind: isLinkCut(world, nodeA, nodeB) ? 'heal' : 'cut',
  between: toNodePair(nodeA, nodeB),
});

/** Returns the moves that cut every link between `side` and the other nodes. */
export const buildPartitionMoves = (
  { order }: LabConfig,
  world: AnyWorld,
  side: readonly NodeId[],
): readonly AnyMove[] =>
  side.flatMap((node) =>
    order
      .filter((peer) => !side.includes(peer) && !isLinkCut(world, node, peer))
      .map((peer) => toggleLinkMove(world, node, peer)),
  );

function toLabMove({ config }: LabConfig, world: AnyWorld, move: AnyMove): LabMove {
  if (move.kind === 'resume') return { verb: 'Resume', moves: [move] };
  const [handle] = listMoveHandles(config, world, move);
  return { verb: handle && 'verb' in handle ? handle.verb : move.kind, moves: [move] };
}
