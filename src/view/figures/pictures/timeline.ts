/**
 * Lays out a timeline picture: horizontal rows along a time axis, to scale. Each row has a *track* with spans
 * (intervals) and marks (points in time). The picture's `lines` are vertical markers across all rows, such as
 * deadlines. A label that doesn't fit inside its span goes above or below the track. See `canvas.ts` for states, slots
 * and units.
 */
import type { PictureOf, PictureTone } from '#content/figures/picture.ts';
import {
  formatValueWithUnit,
  type SizedCanvas,
  CANVAS_MARGIN,
  createCanvas,
  assignPartSlots,
  isSamePart,
  LINE_HEIGHT,
  wrapLabel,
  maxOrZero,
  maxPerSlot,
  clampToCanvas,
  MIN_TAP_TARGET_UNITS,
  type PictureLayoutContext,
  type PictureCanvas,
  sum,
  estimateLabelWidth,
  drawTextLines,
} from './canvas.ts';

type Timeline = PictureOf<'timeline'>;
type Row = Timeline['rows'][number];
type Span = NonNullable<Timeline['spans']>[number];
type Mark = NonNullable<Timeline['marks']>[number];

const TRACK_HEIGHT = 20;
const ROW_GAP = 6;

interface Axis {
  /** The width of the whole canvas. */
  readonly width: number;
  /** `from` and `to` are the times at the ends of the axis. */
  readonly from: number;
  readonly to: number;
  readonly xOf: (time: number) => number;
}

interface Label {
  /** The wrapped lines of text. */
  readonly textLines: readonly string[];
  /** The label's centre. */
  readonly x: number;
  readonly tone: PictureTone;
}

export function layOutTimeline(
  picture: Timeline,
  { states, width, targets }: PictureLayoutContext<Timeline>,
): SizedCanvas {
  const initialState = states[0] ?? picture;
  // The rows' names go to the left of the axis, wrapped to about a quarter of the width.
  const wrapRowName = (row: Row | undefined) => wrapLabel(row?.label, width * 0.24);
  const axisLeft =
    maxOrZero(states.flatMap(({ rows }) => rows.map((row) => estimateLabelWidth(...wrapRowName(row))))) +
    CANVAS_MARGIN +
    10;
  const axis = createAxis(states, axisLeft, width);
  const getRowSlots = ({ rows }: Timeline) => assignPartSlots(initialState.rows, rows);
  /** Returns the labels that go above a row's track, and those that go below it. */
  const getRowLabelTiers = (state: Timeline, row: Row | undefined) =>
    splitIntoTiers(layOutRowLabels(state, initialState, row, axis));
  /** Returns each slot's largest measurement across all states, so that rows don't move. */
  const measureSlots = (measure: (state: Timeline, row: Row | undefined) => number) =>
    maxPerSlot(states.map((state) => getRowSlots(state).map((row) => measure(state, row))));
  const heightsAbove = measureSlots((state, row) => getTierHeight(getRowLabelTiers(state, row)[0]));
  const heightsBelow = measureSlots((state, row) => getTierHeight(getRowLabelTiers(state, row)[1]));
  const minTrackHeight = targets.length > 0 ? MIN_TAP_TARGET_UNITS - ROW_GAP : TRACK_HEIGHT;
  const trackHeights = measureSlots((_, row) => Math.max(minTrackHeight, wrapRowName(row).length * LINE_HEIGHT));
  // The markers' labels go above the first row, in two tiers: a near one, and a far one above that.
  const getMarkerLabelTiers = (state: Timeline) =>
    splitIntoTiers((state.lines ?? []).map((marker) => layOutLabel(marker, marker.at, axis)));
  const [nearTierHeight = 0, farTierHeight = 0] = maxPerSlot(
    states.map((state) => getMarkerLabelTiers(state).map(getTierHeight)),
  );
  const rowsTop =
    CANVAS_MARGIN + nearTierHeight + farTierHeight + (nearTierHeight > 0 && targets.length > 0 ? CANVAS_MARGIN : 0);
  const getRowTop = (slot: number): number =>
    rowsTop +
    sum([heightsAbove, heightsBelow, trackHeights].flatMap((heights) => heights.slice(0, slot))) +
    slot * ROW_GAP +
    2;
  const rowsBottom = getRowTop(trackHeights.length);

  // Everything has been measured, so draw the rows, then the markers, then the axis.
  const canvas = createCanvas();
  for (const [slot, row] of getRowSlots(picture).entries()) {
    if (!row) continue;
    const y = getRowTop(slot) + (heightsAbove[slot] ?? 0) + (trackHeights[slot] ?? 0) / 2;
    const [labelsAbove, labelsBelow] = getRowLabelTiers(picture, row);
    drawTextLines(
      canvas,
      wrapRowName(row),
      [CANVAS_MARGIN, y - (wrapRowName(row).length * LINE_HEIGHT) / 2],
      row.tone ?? 'strong',
      'start',
    );
    canvas.wires.push({ from: [axisLeft, y], to: [axis.xOf(axis.to), y], state: 'faint' });
    canvas.areas.set(row.id, { at: [width / 2, y], size: [width - 2, TRACK_HEIGHT + 10] });
    for (const span of picture.spans ?? []) if (span.row === row.id) drawSpan(canvas, span, y, axis);
    for (const mark of picture.marks ?? []) if (mark.row === row.id) drawMark(canvas, mark, y, axis);
    drawLabelsAbove(canvas, labelsAbove, y - minTrackHeight / 2);
    for (const { textLines, x, tone } of labelsBelow) {
      drawTextLines(canvas, textLines, [x, y + minTrackHeight / 2], tone);
    }
  }
  const [nearLabels, farLabels] = getMarkerLabelTiers(picture);
  drawLabelsAbove(canvas, nearLabels, rowsTop);
  drawLabelsAbove(canvas, farLabels, rowsTop - nearTierHeight);
  for (const marker of picture.lines ?? []) {
    const { textLines, x } = layOutLabel(marker, marker.at, axis);
    const markerX = axis.xOf(marker.at);
    canvas.wires.push({
      from: [markerX, rowsTop + 2],
      to: [markerX, rowsBottom],
      state: 'dashed',
      tone: marker.tone ?? 'strong',
    });
    canvas.areas.set(marker.id, {
      at: [x, rowsTop - LINE_HEIGHT / 2],
      size: [estimateLabelWidth(...textLines) + 22, LINE_HEIGHT + 8],
    });
  }
  drawAxis(canvas, picture, rowsBottom, axis);
  return { ...canvas, height: rowsBottom + LINE_HEIGHT + 2 * CANVAS_MARGIN };
}

/** Creates an axis that covers the picture's own range, extended to include every time in any state. */
function createAxis(states: readonly Timeline[], left: number, width: number): Axis {
  const times = states.flatMap(({ spans = [], marks = [], lines: markers = [], ticks = [] }) => [
    ...spans.flatMap(({ from, to }) => [from, to]),
    ...[...marks, ...markers, ...ticks].flatMap(({ at }) => at),
  ]);
  const from = Math.min(states[0]?.from ?? 0, ...times);
  const to = Math.max(states[0]?.to ?? from, ...times);
  return {
    width,
    from,
    to,
    xOf: (time) => left + ((time - from) / (to - from || 1)) * (width - left - CANVAS_MARGIN - 8),
  };
}

const doesLabelFitInSpan = ({ from, to, label = '' }: Span, { xOf }: Axis): boolean =>
  estimateLabelWidth(label) + 6 <= xOf(to) - xOf(from);

const getMidpoint = (times: readonly number[]): number => (Math.min(...times) + Math.max(...times)) / 2;

function layOutLabel({ label, tone }: Pick<Mark, 'label' | 'tone'>, time: number, { xOf, width }: Axis): Label {
  const textLines = wrapLabel(label, width * 0.45);
  return { textLines, tone, x: clampToCanvas(xOf(time), estimateLabelWidth(...textLines), width) };
}

/**
 * Returns the labels for a row's marks, and for the spans that are too narrow for theirs. Labels from the initial state
 * come first, so that a new label can't displace them.
 */
function layOutRowLabels(state: Timeline, initialState: Timeline, row: Row | undefined, axis: Axis): readonly Label[] {
  const initialParts = [...(initialState.spans ?? []), ...(initialState.marks ?? [])];
  // The rank is 0 for a part of the initial state, and 1 for a part that was added later.
  const getSortRank = (part: Span | Mark): number =>
    Number(!initialParts.some((initialPart) => isSamePart(part, initialPart)));
  return [...(state.spans ?? []).filter((span) => !doesLabelFitInSpan(span, axis)), ...(state.marks ?? [])]
    .filter((part) => part.row === row?.id && part.label)
    .toSorted((a, b) => getSortRank(a) - getSortRank(b))
    .map((part) => layOutLabel(part, getMidpoint('at' in part ? [part.at].flat() : [part.from, part.to]), axis));
}

/**
 * Splits labels into two tiers. A label goes in the second tier if it would overlap a label in the first. Labels in the
 * second tier may still overlap each other.
 */
function splitIntoTiers(labels: readonly Label[]): readonly [readonly Label[], readonly Label[]] {
  const tiers: [Label[], Label[]] = [[], []];
  for (const label of labels) {
    const overlaps = (placedLabel: Label): boolean =>
      Math.abs(label.x - placedLabel.x) <
      (estimateLabelWidth(...label.textLines) + estimateLabelWidth(...placedLabel.textLines)) / 2 + 6;
    tiers[tiers[0].some(overlaps) ? 1 : 0].push(label);
  }
  return tiers;
}

const getTierHeight = (labels: readonly Label[]): number =>
  maxOrZero(labels.map(({ textLines }) => textLines.length)) * LINE_HEIGHT;

function drawLabelsAbove(canvas: PictureCanvas, labels: readonly Label[], bottom: number): void {
  for (const { textLines, x, tone } of labels) {
    drawTextLines(canvas, textLines, [x, bottom - textLines.length * LINE_HEIGHT], tone);
  }
}

function drawSpan({ bars, areas }: PictureCanvas, span: Span, y: number, axis: Axis): void {
  const left = axis.xOf(span.from);
  const right = axis.xOf(span.to);
  const size: [number, number] = [Math.max(2, right - left - 1), TRACK_HEIGHT - 2];
  const tone = span.tone === 'strong' ? undefined : span.tone;
  bars.push({
    at: [left, y - size[1] / 2],
    size,
    tone,
    label: doesLabelFitInSpan(span, axis) ? span.label : undefined,
  });
  areas.set(span.id, { at: [(left + right) / 2, y], size: [Math.max(right - left, 22), TRACK_HEIGHT + 8] });
}

/** Draws a dot or cross at each of a mark's times, with one target area that covers them all. */
function drawMark(
  { nodes, crosses, areas }: PictureCanvas,
  { id, at: times, isCross, tone }: Mark,
  y: number,
  { xOf }: Axis,
): void {
  const xs = [times].flat().map(xOf);
  for (const x of xs) {
    if (isCross) crosses.push({ at: [x, y] });
    else nodes.push({ id: `${x} ${y}`, at: [x, y], size: 'dot', state: tone === 'faint' ? 'faint' : 'filled', tone });
  }
  areas.set(id, { at: [getMidpoint(xs), y], size: [Math.max(...xs) - Math.min(...xs) + 24, 24] });
}

function drawAxis(canvas: PictureCanvas, { ticks, unit }: Timeline, y: number, axis: Axis): void {
  const { xOf, from, to, width } = axis;
  canvas.wires.push({ from: [xOf(from), y], to: [xOf(to) + 7, y], state: 'faint', hasArrow: true });
  if (!ticks && !unit) drawTextLines(canvas, ['time'], [width - CANVAS_MARGIN, y + 4], undefined, 'end');
  for (const { at, label } of ticks ?? computeRoundTicks(axis, unit)) {
    canvas.wires.push({ from: [xOf(at), y - 2], to: [xOf(at), y + 3], state: 'faint' });
    drawTextLines(canvas, [label], [clampToCanvas(xOf(at), estimateLabelWidth(label), width), y + 4]);
  }
}

/** Returns up to seven ticks at round numbers, or none if there's no unit. Only the last tick shows the unit. */
function computeRoundTicks({ from, to, xOf }: Axis, unit: string | undefined): NonNullable<Timeline['ticks']> {
  if (!unit || to <= from) return [];
  // Use the smallest round step that gives at most six intervals and keeps the labels apart, or else the whole range.
  const magnitude = 10 ** Math.floor(Math.log10((to - from) / 6));
  const minTickSpacing =
    estimateLabelWidth(formatValueWithUnit(to, unit)) + estimateLabelWidth(formatValueWithUnit(to, undefined)) / 2 + 8;
  const isLargeEnough = (step: number): boolean => (to - from) / step <= 6 && xOf(step) - xOf(0) >= minTickSpacing;
  const step = [1, 2, 5, 10, 20, 50].map((factor) => factor * magnitude).find(isLargeEnough) ?? to - from;
  const firstMultiple = Math.ceil(from / step);
  // The epsilon stops a rounding error from dropping a tick at the very end.
  const count = Math.floor(to / step + 1e-9) - firstMultiple + 1;
  return Array.from({ length: count }, (_, index) => {
    const time = (firstMultiple + index) * step;
    return { at: time, label: formatValueWithUnit(time, index === count - 1 ? unit : undefined) };
  });
}
