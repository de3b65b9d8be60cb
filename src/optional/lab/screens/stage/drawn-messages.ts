/**
 * Decides where each message is drawn on the stage (the lab's drawing of the cluster), and which messages get a label.
 */
import type { Point } from '#content/figures/drawing.ts';
import { classifyMessage, getMessageLabel, type MessageDisplayKind } from '#optional/lab/rules/guides/guide.ts';
import { listInFlightMessages, type InFlightMessage, type LabMoment } from '#optional/lab/rules/moment.ts';
import { getNodeBoundingBoxes, type LabNodeAppearance } from './node-appearance.ts';
import {
  getPointBetweenNodes,
  boxesOverlap,
  type StageBox,
  type NodePlacement,
  type StageSize,
} from '#view/figures/board/stage-geometry.ts';

export interface DrawnMessage {
  readonly key: string;
  readonly kind: MessageDisplayKind;
  readonly from: NodePlacement;
  readonly to: NodePlacement;
  /** The message's centre. */
  readonly at: Point;
  /** `null` if the message is drawn as an icon alone. */
  readonly label: string | null;
  /**
   * - `moving`: in flight.
   * - `cause`: has just arrived.
   * - `lost`: has just been dropped.
   * - `stale`: left undelivered by the script that set up the run, and drawn faintly.
   */
  readonly state: 'cause' | 'lost' | 'moving' | 'stale';
}

/** The width and height of a message without a label, in pixels. */
const MESSAGE_SIZE: Point = [16, 16];
/** Once this many labels are showing, in-flight messages don't get one. */
const MAX_LABELS = 2;
/** Estimates the width and height, in pixels, of the pill that holds a message's icon and label. */
export const estimateMessagePillSize = (label: string): Point => [31 + 6 * label.length, 20];

/**
 * Lays out the messages in flight, plus the one that the last move delivered or dropped. That one always has a label,
 * because the narration describes it. An in-flight message only gets a label if it isn't routine, no other message
 * shows the same label, and there's room.
 *
 * If the last move wasn't narrated, its message is only shown with `showsAnyArrival`, and only until time moves on.
 */
export function layOutStageMessages(
  moment: LabMoment,
  appearances: readonly LabNodeAppearance[],
  stageSize: StageSize,
  showsAnyArrival: boolean,
): readonly DrawnMessage[] {
  const { setUp, run, cursor } = moment;
  const lastEntry = run.history()[cursor];
  const previousWorld = run.getStateAt(cursor - 1).world;
  const occupiedBoxes = appearances.flatMap(getNodeBoundingBoxes);
  const usedLabels = new Set<string>();
  const messages: DrawnMessage[] = [];
  /** Whether the box (`[centre, size]`) overlaps nothing, and sticks out less than 10 px beyond the stage's sides. */
  const isFree = (box: StageBox): boolean =>
    Math.abs(box[0][0] - stageSize.width / 2) < (stageSize.width - box[1][0]) / 2 + 10 &&
    !occupiedBoxes.some((occupiedBox) => boxesOverlap(occupiedBox, box));
  /** Adds a message. Its label reserves space, so the messages added first get the first choice of position. */
  const addMessage = ({ packet, kind, progress }: InFlightMessage, state: DrawnMessage['state']): void => {
    const [from, to] = [packet.from, packet.to].map((node) => (appearances[node] as LabNodeAppearance).place) as [
      NodePlacement,
      NodePlacement,
    ];
    const label = getMessageLabel(setUp, packet.message);
    const labelSize = estimateMessagePillSize(label);
    const isLastMove = state === 'cause' || state === 'lost';
    const shouldLabel =
      state === 'moving' && kind !== 'routine' && !usedLabels.has(label) && usedLabels.size < MAX_LABELS;
    // The 4 px side offset lets messages in opposite directions pass each other.
    const positionsOnWire = shouldLabel ? [getPointBetweenNodes(from, to, progress, labelSize, 4)] : [];
    const candidatePositions = isLastMove ? listCausePositions(from, to, labelSize) : positionsOnWire;
    const labelPosition =
      candidatePositions.find((candidate) => isFree([candidate, labelSize])) ??
      (isLastMove ? candidatePositions[0] : undefined);
    if (labelPosition) {
      occupiedBoxes.push([labelPosition, [labelSize[0] + 4, labelSize[1] + 4]]);
      usedLabels.add(label);
    }
    const position = labelPosition ?? getPointBetweenNodes(from, to, progress, MESSAGE_SIZE, 4);
    messages.push({
      key: isLastMove ? `cause ${packet.key}` : packet.key,
      kind,
      from,
      to,
      at: position,
      label: labelPosition ? label : null,
      state,
    });
  };
  if (
    lastEntry &&
    'packet' in lastEntry.move &&
    (lastEntry.event !== null || (showsAnyArrival && lastEntry.at === moment.at))
  ) {
    const kind = classifyMessage(setUp, previousWorld, lastEntry.move.packet);
    const lastMessage = {
      packet: lastEntry.move.packet,
      // A routine message that caused a narrated event matters, so draw it like a data message.
      kind: kind === 'routine' && lastEntry.event ? 'data' : kind,
      progress: 0.5,
    };
    addMessage(lastMessage, lastEntry.move.kind === 'drop' ? 'lost' : 'cause');
  }
  // At time 0, the run's script may have left more messages in the network than there are nodes. If so, fade those that
  // were sent before its last move.
  const isCrowded = moment.at === 0 && moment.world.network.length > setUp.order.length;
  for (const flight of listInFlightMessages(moment)) {
    if (isCrowded && previousWorld.network.includes(flight.packet)) addMessage({ ...flight, kind: 'routine' }, 'stale');
    else addMessage(flight, 'moving');
  }
  return messages;
}

/**
 * Lists candidate positions for the label of the message that has just arrived or been lost, best first: the middle of
 * the wire, other points on the wire, and then points further and further to either side.
 */
const listCausePositions = (from: NodePlacement, to: NodePlacement, size: Point): readonly Point[] =>
  [0, 12, -12, 24, -24, 36, -36, 50, -50].flatMap((sideOffset) =>
    [0.5, 0.25, 0.75].map((progress) => getPointBetweenNodes(from, to, progress, size, sideOffset)),
  );
