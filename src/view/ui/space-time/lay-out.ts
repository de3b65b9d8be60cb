/**
 * Decides where everything in the diagram of a run is drawn. Every node is a column, and time runs downward, to scale.
 * The layout needs only the run and a width, and never asks a browser, so the build, the tests and every device get the
 * same picture.
 */
import type { Run, RunEvent } from '#content/figure.ts';
import type { Box, Line } from './box.ts';
import { columnsOf, type Column } from './columns.ts';
import { cutMarks, type CutShape } from './cuts.ts';
import { labelsOf, withStrokes } from './event-labels.ts';
import type { EventMark } from './mark.ts';
import { AXIS_PX, scaleOf, ticksOf, type TimeTick } from './scale.ts';
import type { Label } from './place-labels.ts';

const BOTTOM_PX = 12;
const SPOT_PX = 20;
/** A crowded picture is made taller by these factors, until no arrow has to pass behind a label. */
const STRETCHES = [1, 1.25, 1.55, 1.9];
/** Labels fit to the outside of the outer lifelines, where no arrow runs, if those are this far from the edges. */
const WIDE_MARGIN_PX = 66;
const LEAST_PITCH_PX = 54;
/** Longer runs come from the lab, and would take too long to lay out several times. */
const MOST_STRETCHED_EVENTS = 90;

/** A point in the diagram that the learner can choose as the answer to a question. */
export interface Spot {
  readonly id: string;
  readonly node: string;
  readonly at: number;
}

export interface PlacedSpot {
  readonly id: string;
  readonly number: number;
  readonly box: Box;
}

export interface DiagramLayout {
  /** Does not include the time axis, which stands to the left of x = 0. */
  readonly width: number;
  readonly axisWidth: number;
  readonly ticks: readonly TimeTick[];
  /** Does not include the names at the top, which are a picture of their own. */
  readonly height: number;
  readonly headHeight: number;
  readonly columns: readonly Column[];
  readonly marks: readonly EventMark[];
  /** The parts of the lifelines where a node is down or paused. */
  readonly states: readonly StateStretch[];
  readonly spots: readonly PlacedSpot[];
}

export function layOut(run: Run, width: number, spots: readonly Spot[] = []): DiagramLayout {
  const inner = width - (run.timeAxis ? AXIS_PX : 0) - 2 * WIDE_MARGIN_PX;
  const margins = inner >= LEAST_PITCH_PX * (run.nodes.length - 1) ? [0, WIDE_MARGIN_PX] : [0];
  const [, ...roomier] = STRETCHES.flatMap((stretch) => margins.map((marginPx) => ({ stretch, marginPx })));
  let best = layOutWith(run, width, spots, { stretch: 1, marginPx: 0 });
  for (const room of run.events.length > MOST_STRETCHED_EVENTS ? [] : roomier) {
    if (interruptions(best) === 0) break;
    const other = layOutWith(run, width, spots, room);
    if (interruptions(other) < interruptions(best)) best = other;
  }
  return best;
}

/** How many arrows pass behind a label. */
export const interruptions = ({ marks }: DiagramLayout): number =>
  marks.filter(({ line, strokes }) => strokes && strokes[0] !== line).length;

interface Room {
  readonly stretch: number;
  readonly marginPx: number;
}

function layOutWith(run: Run, fullWidth: number, spots: readonly Spot[], { stretch, marginPx }: Room): DiagramLayout {
  const axisWidth = run.timeAxis ? AXIS_PX : 0;
  const width = fullWidth - axisWidth;
  const columns = columnsOf(run.nodes, width, marginPx);
  const pitch = (columns[1]?.x ?? width) - (columns[0]?.x ?? 0);
  const yOf = scaleOf(run, spots, stretch);
  const hasLeader = run.events.some((event) => event.kind === 'span' && event.isInCharge);
  const xOf = (node: string): number => columns.find((column) => column.node === node)?.x ?? 0;
  const lanes = lanesOf(run);
  const bare = run.events.map((event, index) => bareMark(event, index, { xOf, yOf, lanes, hasLeader, pitch }));
  const cuts = cutMarks(run, columns, yOf);
  const placedSpots = spots.map(({ id, node, at }, index) => ({
    id,
    number: index + 1,
    box: { x: xOf(node) - SPOT_PX / 2, y: yOf(at) - SPOT_PX / 2, width: SPOT_PX, height: SPOT_PX },
  }));
  const labels = labelsOf(run, bare, cuts, { columns, width, taken: placedSpots.map((spot) => spot.box) });
  const marks = withStrokes(bare.map((mark) => withExtras(mark, cuts.get(mark.index), labels.get(mark.index))));
  const lowest = Math.max(
    ...marks.map((mark) =>
      Math.max(mark.y, mark.line?.y2 ?? 0, mark.label ? mark.label.box.y + mark.label.box.height - 4 : 0),
    ),
    ...marks.map((mark) => (mark.cut ? mark.cut.y2 : 0)),
    ...placedSpots.map((spot) => spot.box.y + spot.box.height),
  );
  return {
    width,
    axisWidth,
    ticks: ticksOf(run, yOf, lowest + BOTTOM_PX),
    height: Math.ceil(lowest + BOTTOM_PX),
    headHeight: Math.max(...columns.map((column) => column.nameBox.height)) + 4,
    columns,
    marks,
    states: statesOf(run, xOf, yOf, Math.ceil(lowest + BOTTOM_PX)),
    spots: placedSpots,
  };
}

/** The events that are at least partly drawn between `top` and `bottom`, in the order of the run. */
export function marksWithin({ marks }: DiagramLayout, top: number, bottom: number): readonly EventMark[] {
  return marks.filter(({ y, line, cut, label }) => {
    const highest = Math.min(y, label?.box.y ?? y);
    const lowest = Math.max(y, line?.y2 ?? y, cut?.y2 ?? y, label ? label.box.y + label.box.height : y);
    return highest <= bottom && lowest >= top;
  });
}

/**
 * The height that is needed to show the first `until` events. Only the beginning of a bar or a cut counts, because it
 * may last until long after these events.
 */
export function heightOf(layout: DiagramLayout, until: number): number {
  const lowest = layout.marks
    .slice(0, until)
    .map(({ y, kind, line, label }) =>
      Math.max(y, kind === 'message' ? (line?.y2 ?? 0) : 0, label ? label.box.y + label.box.height : 0),
    );
  return Math.ceil(Math.max(0, ...lowest) + BOTTOM_PX);
}

interface Scales {
  readonly xOf: (node: string) => number;
  readonly yOf: (at: number) => number;
  readonly lanes: ReadonlyMap<number, number>;
  readonly hasLeader: boolean;
  /** The distance between two columns. */
  readonly pitch: number;
}

function bareMark(event: RunEvent, index: number, { xOf, yOf, lanes, hasLeader, pitch }: Scales): EventMark {
  const y = yOf(event.at);
  const plain = { index, kind: event.kind, tone: 'plain', isLost: false, y } as const;
  switch (event.kind) {
    case 'message':
      return { ...plain, x: xOf(event.from), line: arrowOf(event, { xOf, yOf, pitch }), isLost: event.isLost ?? false };
    case 'span': {
      const x = xOf(event.node);
      const barX = x + (lanes.get(index) ?? 0);
      const line = { x1: barX, y1: y, x2: barX, y2: yOf(event.until) };
      const isRanked = hasLeader && event.isInCharge !== undefined;
      return { ...plain, x, line, ...(isRanked && { rank: event.isInCharge ? 'leads' : 'follows' }) };
    }
    case 'cut':
      return { ...plain, x: (xOf(event.between[0]) + xOf(event.between[1])) / 2 };
    case 'local':
      return {
        ...plain,
        x: xOf(event.node),
        tone: event.tone ?? 'plain',
        ...(event.cells && { cells: event.cells }),
      };
    default:
      return { ...plain, x: xOf(event.node) };
  }
}

/**
 * The arrow stops just before the receiver's lifeline. If the message is lost or still under way, it stops between the
 * receiver and the column before it, so that it never seems to arrive at another node.
 */
function arrowOf(
  event: RunEvent & { kind: 'message' },
  { xOf, yOf, pitch }: Omit<Scales, 'lanes' | 'hasLeader'>,
): Line {
  const [x1, x2, y1, y2] = [xOf(event.from), xOf(event.to), yOf(event.at), yOf(event.arrives)];
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const part = event.isLost || event.isUnderWay ? 1 - (0.45 * pitch) / Math.abs(x2 - x1) : (length - 3) / length;
  return { x1, y1, x2: x1 + (x2 - x1) * part, y2: y1 + (y2 - y1) * part };
}

function withExtras(mark: EventMark, cut: CutShape | undefined, label: Label | undefined): EventMark {
  return { ...mark, ...(cut && { cut }), ...(label && label.lines.join('') !== '' && { label }) };
}

/** Bars that overlap in time are drawn on the lifeline first, then to its right, and then to its left. */
const OFFSETS_PX = [0, 6, -6];

/**
 * Maps the index of each span to the distance of its bar from the lifeline, in pixels to the right. If bars of one node
 * overlap in time, the one that begins first stays on the lifeline. If they begin together, the longest one does.
 */
function lanesOf({ events }: Run): ReadonlyMap<number, number> {
  const lanes = new Map<number, number>();
  const endsByNode = new Map<string, number[]>();
  const spans = events.flatMap((event, index) => (event.kind === 'span' ? [{ ...event, index }] : []));
  for (const { node, at, until, index } of spans.sort((one, other) => one.at - other.at || other.until - one.until)) {
    const ends = endsByNode.get(node) ?? [];
    const free = ends.findIndex((end) => end <= at);
    const lane = free < 0 ? ends.length : free;
    ends[lane] = until;
    endsByNode.set(node, ends);
    lanes.set(index, OFFSETS_PX[Math.min(lane, OFFSETS_PX.length - 1)] ?? 0);
  }
  return lanes;
}

/** A part of a lifeline where the node is down or paused. */
interface StateStretch {
  readonly kind: 'down' | 'paused';
  readonly x: number;
  readonly y1: number;
  /** The lower end, which is the edge of the picture if the node stays in this state until the run ends. */
  readonly y2: number;
  /** The index of the crash or pause. */
  readonly from: number;
}

const BEGINS = { crash: 'down', pause: 'paused' } as const;

function statesOf(
  run: Run,
  xOf: (node: string) => number,
  yOf: (at: number) => number,
  bottom: number,
): readonly StateStretch[] {
  return run.events.flatMap((event, index) => {
    if (event.kind !== 'crash' && event.kind !== 'pause') return [];
    const end = run.events.find(
      (later, position) =>
        position > index &&
        (later.kind === 'restart' || later.kind === 'resume' || later.kind === 'crash') &&
        later.node === event.node,
    );
    return [
      { kind: BEGINS[event.kind], x: xOf(event.node), y1: yOf(event.at), y2: end ? yOf(end.at) : bottom, from: index },
    ];
  });
}
