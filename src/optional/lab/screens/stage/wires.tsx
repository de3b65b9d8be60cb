/** Chooses which wires the lab draws, and outlines each island: a group of nodes that's partitioned from the rest. */
import {
  dedupeStageLinks,
  type StageLink,
  type NodePlacement,
  type StageSize,
} from '#view/figures/board/stage-geometry.ts';
import { findIslands } from '#optional/lab/rules/cut-links.ts';
import { getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import { isLinkCut } from '#simulation/simulator/world.ts';
import styles from './lab-stage.module.css';
import type { LabNodeAppearance } from './node-appearance.ts';

interface IslandsProps {
  readonly moment: LabMoment;
  /** Each node's appearance, indexed by node ID. */
  readonly appearances: readonly LabNodeAppearance[];
  readonly stageSize: StageSize;
}

/** In a small cluster, a wire stays visible for this many moves after its last message. */
const RECENT_MOVE_COUNT = 120;

/**
 * Returns the working and cut wires to draw. Cut wires that cross an island's outline are left out, as it implies them.
 */
export function selectVisibleWires(moment: LabMoment): Readonly<Record<'wires' | 'cuts', readonly StageLink[]>> {
  const { setUp, world } = moment;
  const islands = findIslands(world, setUp.order);
  const findIslandIndex = (node: number): number => islands.findIndex((nodes) => nodes.includes(node));
  return {
    wires: listWiresInUse(moment).filter(([a, b]) => !isLinkCut(world, a, b)),
    cuts: world.cuts.filter(([a, b]) => findIslandIndex(a) === findIslandIndex(b)),
  };
}

/** Draws each island's path twice, with a thick stroke and a slightly thinner one on top, which leaves an outline. */
export function Islands({ moment: { setUp, world }, appearances, stageSize }: IslandsProps) {
  const getPlacement = (node: number): NodePlacement => (appearances[node] as LabNodeAppearance).place;
  return (
    <>
      {findIslands(world, setUp.order).map((nodes) => {
        const path = buildIslandPath(nodes.map(getPlacement), appearances, stageSize);
        return (
          <g key={nodes.join()} class={styles.island} data-island>
            <path d={path} />
            <path d={path} />
          </g>
        );
      })}
    </>
  );
}

/**
 * Lists the wires worth drawing. The first rule that applies wins:
 * - Two nodes always have their wire.
 * - With replicated logs, each leader is wired to the other servers, leaving out any that are down.
 * - More than four nodes have no wires.
 * - Peers (nodes without role names, called A, B, C and so on) are all wired to each other.
 * - Otherwise, nodes are wired if they've exchanged messages recently.
 */
function listWiresInUse({ setUp, world, run, cursor }: LabMoment): readonly StageLink[] {
  const { order, clients, guide, config } = setUp;
  if (order.length === 2) return [[0, 1]];
  if (guide.picture === 'logs') {
    const servers = order.filter((node) => !clients.includes(node) && world.nodes[node]?.status !== 'down');
    return servers
      .filter((node) => getNodeSummary(config, world, node).isInCharge)
      .flatMap((leader) => servers.flatMap((server) => (server === leader ? [] : [[leader, server] as const])));
  }
  if (order.length > 4) return [];
  const arePeers = config.protocol.labels.node === undefined;
  if (arePeers) return dedupeStageLinks(order.flatMap((a) => order.map((b): StageLink => [a, b])));
  const recentHistory = run.history().slice(Math.max(0, cursor - RECENT_MOVE_COUNT), cursor + 1);
  const packets = [...recentHistory.flatMap(({ move }) => ('packet' in move ? [move.packet] : [])), ...world.network];
  return dedupeStageLinks(packets.map(({ from, to }) => [from, to]));
}

/**
 * Returns an SVG path through an island's nodes, to be drawn with a thick stroke. Neighbours on the ring are joined
 * directly. Separate arcs are joined via the centre, so that the island doesn't cover any outside node.
 */
function buildIslandPath(
  placements: readonly NodePlacement[],
  appearances: readonly LabNodeAppearance[],
  { width, height }: StageSize,
): string {
  const getAngle = ({ at: [x, y] }: NodePlacement): number => Math.atan2(y - height / 2, x - width / 2);
  const ring = appearances.map(({ place }) => place).toSorted((a, b) => getAngle(a) - getAngle(b));
  const getNextOnRing = (placement: NodePlacement): NodePlacement =>
    ring[(ring.indexOf(placement) + 1) % ring.length] as NodePlacement;
  // The last node in each unbroken arc of the island.
  const arcEnds = placements.filter((placement) => !placements.includes(getNextOnRing(placement)));
  return [
    ...placements.map(({ at: [x, y], pillHalfLength }) => `M${x - pillHalfLength} ${y}h${2 * pillHalfLength}`),
    ...placements
      .filter((placement) => !arcEnds.includes(placement))
      .map((placement) => `M${placement.at.join(' ')}L${getNextOnRing(placement).at.join(' ')}`),
    ...(arcEnds.length > 1 ? arcEnds.map(({ at }) => `M${at.join(' ')}L${width / 2} ${height / 2}`) : []),
  ].join('');
}
