/** Which wires the lab draws, and the islands of nodes that are split from the rest. */
import {
  dedupeStageLinks,
  type StageLink,
  type NodePlacement,
  type StageSize,
} from '#view/figures/stage/stage-geometry.ts';
import { findIslands } from '#simulation/lab/cut-links.ts';
import { getNodeSummary } from '#simulation/lab/guides/guide.ts';
import type { LabMoment } from '#simulation/lab/moment.ts';
import { isLinkCut } from '#simulation/simulator/world.ts';
import styles from './lab-stage.module.css';
import type { LabNodeAppearance } from './node-appearance.ts';

interface IslandsProps {
  readonly moment: LabMoment;
  readonly looks: readonly LabNodeAppearance[];
  readonly room: StageSize;
}

/** So many moves after its last message, the wire of a small cluster is still drawn. */
const REMEMBERED = 120;

/** An island stands for the many cut wires around it, so those are left out. */
export function selectVisibleWires(moment: LabMoment): Readonly<Record<'wires' | 'cuts', readonly StageLink[]>> {
  const { setUp, world } = moment;
  const islands = findIslands(world, setUp.order);
  const islandOf = (node: number): number => islands.findIndex((nodes) => nodes.includes(node));
  return {
    wires: wiresInUse(moment).filter(([one, other]) => !isLinkCut(world, one, other)),
    cuts: world.cuts.filter(([one, other]) => islandOf(one) === islandOf(other)),
  };
}

export function Islands({ moment: { setUp, world }, looks, room }: IslandsProps) {
  const place = (node: number): NodePlacement => (looks[node] as LabNodeAppearance).place;
  return (
    <>
      {findIslands(world, setUp.order).map((nodes) => {
        const path = islandPath(nodes.map(place), looks, room);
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

/** From each leader to the other servers, or in a small cluster between all peers, or else the nodes that have talked lately. */
function wiresInUse({ setUp, world, run, cursor }: LabMoment): readonly StageLink[] {
  const { order, clients, guide, config } = setUp;
  if (order.length === 2) return [[0, 1]];
  if (guide.picture === 'logs') {
    const servers = order.filter((node) => !clients.includes(node) && world.nodes[node]?.status !== 'down');
    return servers
      .filter((node) => getNodeSummary(config, world, node).isInCharge)
      .flatMap((leader) => servers.flatMap((other) => (other === leader ? [] : [[leader, other] as const])));
  }
  if (order.length > 4) return [];
  const arePeers = config.protocol.labels.node === undefined;
  if (arePeers) return dedupeStageLinks(order.flatMap((one) => order.map((other): StageLink => [one, other])));
  const lately = run.history().slice(Math.max(0, cursor - REMEMBERED), cursor + 1);
  const packets = [...lately.flatMap(({ move }) => ('packet' in move ? [move.packet] : [])), ...world.network];
  return dedupeStageLinks(packets.map(({ from, to }) => [from, to]));
}

/** Neighbours on the ring are joined directly, and others through the middle, so that the island covers nobody else. */
function islandPath(
  places: readonly NodePlacement[],
  looks: readonly LabNodeAppearance[],
  { width, height }: StageSize,
): string {
  const angle = ({ at: [x, y] }: NodePlacement): number => Math.atan2(y - height / 2, x - width / 2);
  const ring = looks.map(({ place }) => place).toSorted((one, other) => angle(one) - angle(other));
  const next = (place: NodePlacement): NodePlacement => ring[(ring.indexOf(place) + 1) % ring.length] as NodePlacement;
  const ends = places.filter((place) => !places.includes(next(place)));
  return [
    ...places.map(({ at: [x, y], half }) => `M${x - half} ${y}h${2 * half}`),
    ...places
      .filter((place) => !ends.includes(place))
      .map((place) => `M${place.at.join(' ')}L${next(place).at.join(' ')}`),
    ...(ends.length > 1 ? ends.map(({ at }) => `M${at.join(' ')}L${width / 2} ${height / 2}`) : []),
  ].join('');
}
