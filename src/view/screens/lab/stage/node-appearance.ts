/** How each node of the cluster is drawn at one moment, and what a screen reader says about it. */
import { findCutOffNodes } from '#simulation/lab/cut-links.ts';
import { getNodeRole, getLeadershipStatus, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import type { LabMoment } from '#simulation/lab/moment.ts';
import { isLinkCut } from '#simulation/simulator/world.ts';
import {
  getPillHalfLength,
  NODE_OUTER_RADIUS,
  type StageBox,
  type NodePlacement,
  type StageSize,
} from '#view/figures/stage/stage-geometry.ts';
import type { StageNode } from '#view/figures/stage/stage.tsx';
import { getMomentTermHues } from '../moment-term-hues.ts';
import { layOutLabRing } from './ring-layout.ts';

export interface LabNodeAppearance extends StageNode {
  readonly node: number;
  readonly caption: { readonly text: string; readonly box: StageBox } | null;
  readonly accessibleLabel: string;
}

/** In the order of the nodes' numbers. */
export function computeNodeAppearances(moment: LabMoment, room: StageSize): readonly LabNodeAppearance[] {
  const { setUp, world } = moment;
  const { config, names, clients, order } = setUp;
  const labels = names.map((name, node) =>
    order.length > 5 && clients.includes(node) && name.length > 1 ? null : name,
  );
  const halves = labels.map((label) => getPillHalfLength(label ?? ''));
  const places = layOutLabRing(room, order, clients, halves);
  const cutOff = findCutOffNodes(world, order);
  const standings = names.map((_, node) => getLeadershipStatus(setUp, world, node));
  const ledTerm = Math.max(0, ...standings.map((standing) => (standing?.followers ? standing.term : 0)));
  const hues = getMomentTermHues(moment);
  const subject = subjectOf(moment);
  return names.map((name, node) => {
    const place = places[node] as NodePlacement;
    const standing = standings[node];
    const label = labels[node] ?? null;
    const status = world.nodes[node]?.status ?? 'up';
    const unreachable = order.filter((other) => isLinkCut(world, node, other)).map((other) => names[other]);
    const cut = cutOff.includes(node) ? 'cut off' : unreachable.length > 0 && `cut off from ${unreachable.join(', ')}`;
    // The followers of the newest leader have its colour, so only the others need their term in words.
    const term = standing && (standing.news !== null || standing.followers || standing.term !== ledTerm);
    const own = term ? [`term ${standing.term}`, standing.news].filter(Boolean).join(', ') : null;
    const isInCharge = getNodeSummary(config, world, node).isInCharge === true;
    // In a crowded ring, the only client is known by its picture.
    const needsName = label === null && (order.length < 8 || clients.length > 1);
    const words = needsName ? name : own;
    return {
      node,
      place,
      status,
      label,
      isInCharge,
      ...around(place, room, status === 'up' ? words : status, isInCharge),
      hue: hues[standing?.term ?? 0],
      isSubject: node === subject,
      accessibleLabel: [name, getNodeRole(config, world, node), status !== 'up' && status, cut]
        .filter(Boolean)
        .join(', '),
    };
  });
}

/** The node at which the event of this moment has happened. */
function subjectOf({ run, cursor }: LabMoment): number | undefined {
  const last = run.history()[cursor];
  if (!last?.event || last.move.kind === 'drop') return undefined;
  if ('packet' in last.move) return last.move.packet.to;
  return 'node' in last.move ? last.move.node : undefined;
}

/** The words stand on the outer side of the ring, and never beyond the edge. Above a node, they share a line with its crown. */
function around(
  { at: [x, y] }: NodePlacement,
  room: StageSize,
  text: string | null,
  hasCrown: boolean,
): Pick<LabNodeAppearance, 'caption' | 'crown'> {
  const isAbove = y < room.height * 0.45;
  const width = 5.8 * (text?.length ?? 0);
  const shift = text && isAbove && hasCrown ? 11 : 0;
  // The time and the button for the messages stand in the upper corners.
  const margin = isAbove && y < NODE_OUTER_RADIUS + 40 ? 60 : -10;
  const middle = Math.min(Math.max(x + shift, margin + width / 2 + 2 * shift), room.width - margin - width / 2);
  return {
    caption:
      text === null
        ? null
        : {
            text,
            box: [
              [middle, y + (isAbove ? -1 : 1) * (NODE_OUTER_RADIUS + 9)],
              [width, 12],
            ],
          },
    crown: hasCrown ? [shift ? middle - width / 2 - 13 : x, y - NODE_OUTER_RADIUS - 9] : null,
  };
}

/** What a message's label must not cover. */
export const getNodeBoundingBoxes = ({
  place: { at, half },
  caption,
  crown,
}: LabNodeAppearance): readonly StageBox[] => [
  [at, [2 * (NODE_OUTER_RADIUS + half) - 3, 2 * NODE_OUTER_RADIUS - 3]],
  ...(caption ? [caption.box] : []),
  ...(crown ? [[crown, [18, 12]] as const] : []),
];
