/** Lays out rows of time, to scale. Words that do not fit into their span stand above or below its row. */
import type { PictureOf, PictureTone } from '#content/figures/picture.ts';
import {
  formatValueWithUnit,
  type SizedSketch,
  CANVAS_MARGIN,
  createSketch,
  assignPartSlots,
  isSamePart,
  LINE_HEIGHT,
  wrapLabel,
  maxOrZero,
  maxPerSlot,
  clampToCanvas,
  MIN_TAP_TARGET_UNITS,
  type PictureLayoutContext,
  type Sketch,
  sum,
  estimateLabelWidth,
  drawTextLines,
} from './sketch.ts';

type Timeline = PictureOf<'timeline'>;
type Row = Timeline['rows'][number];
type Span = NonNullable<Timeline['spans']>[number];
type Mark = NonNullable<Timeline['marks']>[number];

const TRACK = 20;
const ROW_GAP = 6;

interface Axis {
  readonly width: number;
  readonly from: number;
  readonly to: number;
  readonly xOf: (time: number) => number;
}

interface Label {
  readonly lines: readonly string[];
  readonly x: number;
  readonly tone: PictureTone;
}

export function layOutTimeline(
  picture: Timeline,
  { states, width, targets }: PictureLayoutContext<Timeline>,
): SizedSketch {
  const opening = states[0] ?? picture;
  const nameOf = (row: Row | undefined) => wrapLabel(row?.label, width * 0.24);
  const left =
    maxOrZero(states.flatMap(({ rows }) => rows.map((row) => estimateLabelWidth(...nameOf(row))))) + CANVAS_MARGIN + 10;
  const axis = axisOf(states, left, width);
  const slotsOf = ({ rows }: Timeline) => assignPartSlots(opening.rows, rows);
  const labelsOf = (state: Timeline, row: Row | undefined) => inTwoTiers(rowLabels(state, opening, row, axis));
  const needs = (need: (state: Timeline, row: Row | undefined) => number) =>
    maxPerSlot(states.map((state) => slotsOf(state).map((row) => need(state, row))));
  const above = needs((state, row) => heightOf(labelsOf(state, row)[0]));
  const below = needs((state, row) => heightOf(labelsOf(state, row)[1]));
  const least = targets.length > 0 ? MIN_TAP_TARGET_UNITS - ROW_GAP : TRACK;
  const tracks = needs((_, row) => Math.max(least, nameOf(row).length * LINE_HEIGHT));
  const lineTiers = (state: Timeline) => inTwoTiers((state.lines ?? []).map((line) => labelAt(line, line.at, axis)));
  const [near = 0, far = 0] = maxPerSlot(states.map((state) => lineTiers(state).map(heightOf)));
  const top = CANVAS_MARGIN + near + far + (near > 0 && targets.length > 0 ? CANVAS_MARGIN : 0);
  const topOf = (slot: number): number =>
    top + sum([above, below, tracks].flatMap((each) => each.slice(0, slot))) + slot * ROW_GAP + 2;
  const bottom = topOf(tracks.length);

  const sketch = createSketch();
  for (const [slot, row] of slotsOf(picture).entries()) {
    if (!row) continue;
    const y = topOf(slot) + (above[slot] ?? 0) + (tracks[slot] ?? 0) / 2;
    const [upper, lower] = labelsOf(picture, row);
    drawTextLines(
      sketch,
      nameOf(row),
      [CANVAS_MARGIN, y - (nameOf(row).length * LINE_HEIGHT) / 2],
      row.tone ?? 'strong',
      'start',
    );
    sketch.wires.push({ from: [left, y], to: [axis.xOf(axis.to), y], state: 'faint' });
    sketch.areas.set(row.id, { at: [width / 2, y], size: [width - 2, TRACK + 10] });
    for (const span of picture.spans ?? []) if (span.row === row.id) drawSpan(sketch, span, y, axis);
    for (const mark of picture.marks ?? []) if (mark.row === row.id) drawMark(sketch, mark, y, axis);
    writeAbove(sketch, upper, y - least / 2);
    for (const { lines, x, tone } of lower) drawTextLines(sketch, lines, [x, y + least / 2], tone);
  }
  const [nearLabels, farLabels] = lineTiers(picture);
  writeAbove(sketch, nearLabels, top);
  writeAbove(sketch, farLabels, top - near);
  for (const line of picture.lines ?? []) {
    const { lines, x } = labelAt(line, line.at, axis);
    const lineX = axis.xOf(line.at);
    sketch.wires.push({ from: [lineX, top + 2], to: [lineX, bottom], state: 'dashed', tone: line.tone ?? 'strong' });
    sketch.areas.set(line.id, {
      at: [x, top - LINE_HEIGHT / 2],
      size: [estimateLabelWidth(...lines) + 22, LINE_HEIGHT + 8],
    });
  }
  drawAxis(sketch, picture, bottom, axis);
  return { ...sketch, height: bottom + LINE_HEIGHT + 2 * CANVAS_MARGIN };
}

function axisOf(states: readonly Timeline[], left: number, width: number): Axis {
  const times = states.flatMap(({ spans = [], marks = [], lines = [], ticks = [] }) => [
    ...spans.flatMap(({ from, to }) => [from, to]),
    ...[...marks, ...lines, ...ticks].flatMap(({ at }) => at),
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

const fitsInside = ({ from, to, label = '' }: Span, { xOf }: Axis): boolean =>
  estimateLabelWidth(label) + 6 <= xOf(to) - xOf(from);

const middleOf = (times: readonly number[]): number => (Math.min(...times) + Math.max(...times)) / 2;

function labelAt({ label, tone }: Pick<Mark, 'label' | 'tone'>, time: number, { xOf, width }: Axis): Label {
  const lines = wrapLabel(label, width * 0.45);
  return { lines, tone, x: clampToCanvas(xOf(time), estimateLabelWidth(...lines), width) };
}

/** Those of the opening come first, so that a new label takes no place away from them. */
function rowLabels(state: Timeline, opening: Timeline, row: Row | undefined, axis: Axis): readonly Label[] {
  const first = [...(opening.spans ?? []), ...(opening.marks ?? [])];
  const isNew = (part: Span | Mark): number => Number(!first.some((other) => isSamePart(part, other)));
  return [...(state.spans ?? []).filter((span) => !fitsInside(span, axis)), ...(state.marks ?? [])]
    .filter((part) => part.row === row?.id && part.label)
    .toSorted((one, other) => isNew(one) - isNew(other))
    .map((part) => labelAt(part, middleOf('at' in part ? [part.at].flat() : [part.from, part.to]), axis));
}

/** A label goes into the second tier if it would touch one in the first. */
function inTwoTiers(labels: readonly Label[]): readonly [readonly Label[], readonly Label[]] {
  const tiers: [Label[], Label[]] = [[], []];
  for (const label of labels) {
    const touches = (other: Label): boolean =>
      Math.abs(label.x - other.x) < (estimateLabelWidth(...label.lines) + estimateLabelWidth(...other.lines)) / 2 + 6;
    tiers[tiers[0].some(touches) ? 1 : 0].push(label);
  }
  return tiers;
}

const heightOf = (labels: readonly Label[]): number => maxOrZero(labels.map(({ lines }) => lines.length)) * LINE_HEIGHT;

function writeAbove(sketch: Sketch, labels: readonly Label[], bottom: number): void {
  for (const { lines, x, tone } of labels) drawTextLines(sketch, lines, [x, bottom - lines.length * LINE_HEIGHT], tone);
}

function drawSpan({ bars, areas }: Sketch, span: Span, y: number, axis: Axis): void {
  const left = axis.xOf(span.from);
  const right = axis.xOf(span.to);
  const size: [number, number] = [Math.max(2, right - left - 1), TRACK - 2];
  const tone = span.tone === 'strong' ? undefined : span.tone;
  bars.push({ at: [left, y - size[1] / 2], size, tone, label: fitsInside(span, axis) ? span.label : undefined });
  areas.set(span.id, { at: [(left + right) / 2, y], size: [Math.max(right - left, 22), TRACK + 8] });
}

function drawMark({ nodes, crosses, areas }: Sketch, { id, at, isCross, tone }: Mark, y: number, { xOf }: Axis): void {
  const xs = [at].flat().map(xOf);
  for (const x of xs) {
    if (isCross) crosses.push({ at: [x, y] });
    else nodes.push({ id: `${x} ${y}`, at: [x, y], size: 'dot', state: tone === 'faint' ? 'faint' : 'filled', tone });
  }
  areas.set(id, { at: [middleOf(xs), y], size: [Math.max(...xs) - Math.min(...xs) + 24, 24] });
}

function drawAxis(sketch: Sketch, { ticks, unit }: Timeline, y: number, axis: Axis): void {
  const { xOf, from, to, width } = axis;
  sketch.wires.push({ from: [xOf(from), y], to: [xOf(to) + 7, y], state: 'faint', hasArrow: true });
  if (!ticks && !unit) drawTextLines(sketch, ['time'], [width - CANVAS_MARGIN, y + 4], undefined, 'end');
  for (const { at, label } of ticks ?? roundTicks(axis, unit)) {
    sketch.wires.push({ from: [xOf(at), y - 2], to: [xOf(at), y + 3], state: 'faint' });
    drawTextLines(sketch, [label], [clampToCanvas(xOf(at), estimateLabelWidth(label), width), y + 4]);
  }
}

/** As many round times as have room, of which the last has the unit. */
function roundTicks({ from, to, xOf }: Axis, unit: string | undefined): NonNullable<Timeline['ticks']> {
  if (!unit || to <= from) return [];
  const power = 10 ** Math.floor(Math.log10((to - from) / 6));
  const room =
    estimateLabelWidth(formatValueWithUnit(to, unit)) + estimateLabelWidth(formatValueWithUnit(to, undefined)) / 2 + 8;
  const isRoomy = (step: number): boolean => (to - from) / step <= 6 && xOf(step) - xOf(0) >= room;
  const step = [1, 2, 5, 10, 20, 50].map((factor) => factor * power).find(isRoomy) ?? to - from;
  const first = Math.ceil(from / step);
  const count = Math.floor(to / step + 1e-9) - first + 1;
  return Array.from({ length: count }, (_, index) => {
    const at = (first + index) * step;
    return { at, label: formatValueWithUnit(at, index === count - 1 ? unit : undefined) };
  });
}
