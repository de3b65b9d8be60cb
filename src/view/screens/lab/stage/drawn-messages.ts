/** Which messages are drawn where, and which of them have room for a label. */
import type { Point } from '#content/figures/drawing.ts';
import { classifyMessage, getMessageLabel, type MessageDisplayKind } from '#simulation/lab/guides/guide.ts';
import { listInFlightMessages, type InFlightMessage, type LabMoment } from '#simulation/lab/moment.ts';
import { getNodeBoundingBoxes, type LabNodeAppearance } from './node-appearance.ts';
import {
  getPointBetweenNodes,
  boxesOverlap,
  type StageBox,
  type NodePlacement,
  type StageSize,
} from '#view/figures/stage/stage-geometry.ts';

export interface DrawnMessage {
  readonly key: string;
  readonly kind: MessageDisplayKind;
  readonly from: NodePlacement;
  readonly to: NodePlacement;
  readonly at: Point;
  readonly label: string | null;
  /** The cause has just arrived or got lost. A message that a script leaves waiting is stale, and is drawn faintly. */
  readonly state: 'cause' | 'lost' | 'moving' | 'stale';
}

const SHAPE: Point = [16, 16];
const MOST_LABELS = 2;
export const pillSize = (label: string): Point => [31 + 6 * label.length, 20];

/**
 * The message that has just arrived stays on its wire, because it is what the sentence below speaks of. Of messages that
 * say the same, one gets a label, if that covers nothing.
 */
export function layOutStageMessages(
  moment: LabMoment,
  looks: readonly LabNodeAppearance[],
  room: StageSize,
  showsAnyArrival: boolean,
): readonly DrawnMessage[] {
  const { setUp, run, cursor } = moment;
  const last = run.history()[cursor];
  const before = run.history()[cursor - 1]?.world ?? run.worldBeforeHistory();
  const taken = looks.flatMap(getNodeBoundingBoxes);
  const said = new Set<string>();
  const drawn: DrawnMessage[] = [];
  const isFree = (box: StageBox): boolean =>
    Math.abs(box[0][0] - room.width / 2) < (room.width - box[1][0]) / 2 + 10 &&
    !taken.some((other) => boxesOverlap(other, box));
  const add = ({ packet, kind, progress }: InFlightMessage, state: DrawnMessage['state']): void => {
    const [from, to] = [packet.from, packet.to].map((node) => (looks[node] as LabNodeAppearance).place) as [
      NodePlacement,
      NodePlacement,
    ];
    const brief = getMessageLabel(setUp, packet.message);
    const size = pillSize(brief);
    const isCause = state === 'cause' || state === 'lost';
    const wantsLabel = state === 'moving' && kind !== 'routine' && !said.has(brief) && said.size < MOST_LABELS;
    const onWire = wantsLabel ? [getPointBetweenNodes(from, to, progress, size, 4)] : [];
    const places = isCause ? placesOfCause(from, to, size) : onWire;
    const pill = places.find((at) => isFree([at, size])) ?? (isCause ? places[0] : undefined);
    if (pill) {
      taken.push([pill, [size[0] + 4, size[1] + 4]]);
      said.add(brief);
    }
    const at = pill ?? getPointBetweenNodes(from, to, progress, SHAPE, 4);
    drawn.push({
      key: isCause ? `cause ${packet.key}` : packet.key,
      kind,
      from,
      to,
      at,
      label: pill ? brief : null,
      state,
    });
  };
  if (last && 'packet' in last.move && (last.event !== null || (showsAnyArrival && last.at === moment.at))) {
    const kind = classifyMessage(setUp, before, last.move.packet);
    const flight = { packet: last.move.packet, kind: kind === 'routine' && last.event ? 'data' : kind, progress: 0.5 };
    add(flight, last.move.kind === 'drop' ? 'lost' : 'cause');
  }
  const isCrowded = moment.at === 0 && moment.world.network.length > setUp.order.length;
  for (const flight of listInFlightMessages(moment)) {
    if (isCrowded && before.network.includes(flight.packet)) add({ ...flight, kind: 'routine' }, 'stale');
    else add(flight, 'moving');
  }
  return drawn;
}

/** The middle of the wire if that is free, then other places on it, and then places beside it. */
const placesOfCause = (from: NodePlacement, to: NodePlacement, size: Point): readonly Point[] =>
  [0, 12, -12, 24, -24, 36, -36, 50, -50].flatMap((aside) =>
    [0.5, 0.25, 0.75].map((way) => getPointBetweenNodes(from, to, way, size, aside)),
  );
