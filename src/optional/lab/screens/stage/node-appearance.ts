/** Computes how each node is drawn at a given moment, and its label for screen readers. */
import { findCutOffNodes } from '#optional/lab/rules/cut-links.ts';
import { getNodeRole, getLeadershipStatus, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import { isLinkCut } from '#simulation/simulator/world.ts';
import {
  getPillHalfLength,
  NODE_OUTER_RADIUS,
  type StageBox,
  type NodePlacement,
  type StageSize,
} from '#view/figures/board/stage-geometry.ts';
import type { StageNode } from '#view/figures/board/stage.tsx';
import { getMomentTermHues } from '../moment-term-hues.ts';
import { layOutLabRing } from './ring-layout.ts';

export interface LabNodeAppearance extends StageNode {
  /** The node's ID. */
  readonly node: number;
  /** The text above or below the node: its status if it isn't up, or else its name or term if they need showing. */
  readonly caption: { readonly text: string; readonly box: StageBox } | null;
  readonly accessibleLabel: string;
}

/** Returns the appearances indexed by node ID. */
export function computeNodeAppearances(moment: LabMoment, stageSize: StageSize): readonly LabNodeAppearance[] {
  const { setUp, world } = moment;
  const { config, names, clients, order } = setUp;
  // With more than five nodes, a client's name is left off its node unless it's a single letter.
  const labels = names.map((name, node) =>
    order.length > 5 && clients.includes(node) && name.length > 1 ? null : name,
  );
  const pillHalfLengths = labels.map((label) => getPillHalfLength(label ?? ''));
  const placements = layOutLabRing(stageSize, order, clients, pillHalfLengths);
  const cutOffNodes = findCutOffNodes(world, order);
  const leaderships = names.map((_, node) => getLeadershipStatus(setUp, world, node));
  // Only a leader has `followers`. This is 0 if there's no leader.
  const newestLeaderTerm = Math.max(
    0,
    ...leaderships.map((leadership) => (leadership?.followers ? leadership.term : 0)),
  );
  const termHues = getMomentTermHues(moment);
  const subjectNode = findSubjectNode(moment);
  return names.map((name, node) => {
    const place = placements[node] as NodePlacement;
    const leadership = leaderships[node];
    const label = labels[node] ?? null;
    const status = world.nodes[node]?.status ?? 'up';
    const unreachableNames = order.filter((peer) => isLinkCut(world, node, peer)).map((peer) => names[peer]);
    const cutOffText = cutOffNodes.includes(node)
      ? 'cut off'
      : unreachableNames.length > 0 && `cut off from ${unreachableNames.join(', ')}`;
    // A node's colour stands for its term. Spell the term out for candidates, leaders, and nodes that aren't in the
    // newest leader's term.
    const showsTerm =
      leadership &&
      (leadership.electionProgress !== null || leadership.followers || leadership.term !== newestLeaderTerm);
    const termText = showsTerm
      ? [`term ${leadership.term}`, leadership.electionProgress].filter(Boolean).join(', ')
      : null;
    const isInCharge = getNodeSummary(config, world, node).isInCharge === true;
    // A name that was left off its node goes in the caption, except for a lone client in a crowded ring, whose icon is
    // enough to identify it.
    const needsName = label === null && (order.length < 8 || clients.length > 1);
    const captionText = needsName ? name : termText;
    return {
      node,
      place,
      status,
      label,
      isInCharge,
      ...layOutCaptionAndCrown(place, stageSize, status === 'up' ? captionText : status, isInCharge),
      hue: termHues[leadership?.term ?? 0],
      isSubject: node === subjectNode,
      accessibleLabel: [name, getNodeRole(config, world, node), status !== 'up' && status, cutOffText]
        .filter(Boolean)
        .join(', '),
    };
  });
}

/** Returns the node where this moment's event happened, if any. */
function findSubjectNode({ run, cursor }: LabMoment): number | undefined {
  const lastEntry = run.history()[cursor];
  if (!lastEntry?.event || lastEntry.move.kind === 'drop') return undefined;
  if ('packet' in lastEntry.move) return lastEntry.move.packet.to;
  return 'node' in lastEntry.move ? lastEntry.move.node : undefined;
}

/**
 * Puts the caption above a node in the upper part of the ring and below any other, shifted sideways to stay within the
 * margins. The crown, which marks a node that's in charge, goes above the node, to the left of any caption there.
 */
function layOutCaptionAndCrown(
  { at: [x, y] }: NodePlacement,
  stageSize: StageSize,
  text: string | null,
  hasCrown: boolean,
): Pick<LabNodeAppearance, 'caption' | 'crown'> {
  const isAbove = y < stageSize.height * 0.45;
  // Estimate the text's width at 5.8 px per character.
  const textWidth = 5.8 * (text?.length ?? 0);
  const shiftForCrown = text && isAbove && hasCrown ? 11 : 0;
  // Leave room in the top corners for the time and the Messages button.
  const margin = isAbove && y < NODE_OUTER_RADIUS + 40 ? 60 : -10;
  const centreX = Math.min(
    Math.max(x + shiftForCrown, margin + textWidth / 2 + 2 * shiftForCrown),
    stageSize.width - margin - textWidth / 2,
  );
  return {
    caption:
      text === null
        ? null
        : {
            text,
            box: [
              [centreX, y + (isAbove ? -1 : 1) * (NODE_OUTER_RADIUS + 9)],
              [textWidth, 12],
            ],
          },
    crown: hasCrown ? [shiftForCrown ? centreX - textWidth / 2 - 13 : x, y - NODE_OUTER_RADIUS - 9] : null,
  };
}

/** Returns the boxes of a node, its caption and its crown, which a message's label mustn't cover. */
export const getNodeBoundingBoxes = ({
  place: { at, pillHalfLength },
  caption,
  crown,
}: LabNodeAppearance): readonly StageBox[] => [
  [at, [2 * (NODE_OUTER_RADIUS + pillHalfLength) - 3, 2 * NODE_OUTER_RADIUS - 3]],
  ...(caption ? [caption.box] : []),
  ...(crown ? [[crown, [18, 12]] as const] : []),
];
