/** Lays out rows of values as a chart of upright bars and lines. */
import type { PictureOf } from '#content/figures/picture.ts';
import { computeScaleMax, getBarTone } from './bars.ts';
import {
  formatValueWithUnit,
  type SizedSketch,
  CANVAS_MARGIN,
  createSketch,
  LINE_HEIGHT,
  maxOrZero,
  clampToCanvas,
  type PictureLayoutContext,
  type Sketch,
  estimateLabelWidth,
  drawTextLines,
} from './sketch.ts';

type Chart = PictureOf<'chart'>;

const PLOT = 84;
/** The width of the sample before the words of a key. */
const SAMPLE = 20;

/** Where the values of a chart stand. */
interface Plot {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly base: number;
  /** The distance between two values. */
  readonly pitch: number;
  readonly yOf: (value: number) => number;
}

export function layOutChart(picture: Chart, { states, width }: PictureLayoutContext<Chart>): SizedSketch {
  const rows = states.flatMap(({ series }) => series.map(({ values }) => values));
  const end = computeScaleMax(states, rows.flat());
  const left = CANVAS_MARGIN + estimateLabelWidth(formatValueWithUnit(end, picture.unit)) + 5;
  const right = width - CANVAS_MARGIN;
  const pitch = (right - left) / maxOrZero(rows.map(({ length }) => length));
  const hasLines = states.some(({ series }) => series.some(({ isLine }) => isLine));
  const top =
    CANVAS_MARGIN +
    maxOrZero(states.map((state) => keysOf(state).length)) * LINE_HEIGHT +
    (hasLines ? LINE_HEIGHT : 0) +
    8;
  const base = top + PLOT;
  const plot: Plot = { left, right, top, base, pitch, yOf: (value) => base - (Math.min(value, end) / end) * PLOT };

  const sketch = createSketch();
  drawKeys(sketch, picture, left);
  drawTextLines(sketch, [formatValueWithUnit(end, picture.unit)], [left - 5, top - LINE_HEIGHT / 2], undefined, 'end');
  drawTextLines(sketch, ['0'], [left - 5, base - LINE_HEIGHT + 3], undefined, 'end');
  drawFoot(sketch, picture, plot);
  drawSeries(sketch, picture, plot);
  nameLines(sketch, picture, plot);
  for (const { id, value } of picture.limits ?? []) {
    const y = plot.yOf(value);
    sketch.wires.push({ from: [left, y], to: [right, y], state: 'dashed', tone: 'strong' });
    sketch.areas.set(id, { at: [(left + right) / 2, y], size: [width - left, 16] });
  }
  const hasFoot = states.some(({ across = [], spans = [] }) => across.length + spans.length > 0);
  return { ...sketch, height: base + CANVAS_MARGIN + (hasFoot ? LINE_HEIGHT + 3 : 2) };
}

function drawFoot(sketch: Sketch, { across = [], spans = [] }: Chart, { left, right, top, base, pitch }: Plot): void {
  sketch.wires.push({ from: [left, base], to: [right, base], state: 'faint' });
  for (const [index, words] of across.entries()) {
    const share = across.length === 1 ? 0.5 : index / (across.length - 1);
    const room = right - left - estimateLabelWidth(words);
    if (words) drawTextLines(sketch, [words], [left + estimateLabelWidth(words) / 2 + share * room, base + 3]);
  }
  for (const { id, label, from, to } of spans) {
    const x = left + (from - 1) * pitch;
    const length = (to - from + 1) * pitch;
    sketch.bars.push({ at: [x, top], size: [length, PLOT], tone: 'frame' });
    drawTextLines(
      sketch,
      [label],
      [clampToCanvas(x + length / 2, estimateLabelWidth(label), right + CANVAS_MARGIN), base + 3],
    );
    sketch.areas.set(id, { at: [x + length / 2, base - PLOT / 2], size: [length, PLOT + 6] });
  }
}

function drawSeries(sketch: Sketch, picture: Chart, { left, base, pitch, yOf }: Plot): void {
  for (const { id, values, isLine, tone } of picture.series) {
    for (const [index, value] of values.entries()) {
      const x = left + (index + 0.5) * pitch;
      const y = yOf(value);
      const before = values[index - 1];
      if (isLine && before !== undefined) sketch.wires.push({ from: [x - pitch, yOf(before)], to: [x, y], tone });
      if (!isLine && value > 0) {
        const size: [number, number] = [pitch * 0.7, Math.max(1.5, base - y)];
        sketch.bars.push({ at: [x - size[0] / 2, base - size[1]], size, tone: getBarTone(value, tone, picture) });
      }
      sketch.areas.set(`${id}.${index + 1}`, { at: [x, base - PLOT / 2], size: [pitch, PLOT + 6] });
    }
  }
}

/** A line has its name above its end. If a limit or another name is there, the name goes above that limit, below the line, or above the other names. */
function nameLines(sketch: Sketch, { series, limits = [] }: Chart, { right, base, pitch, yOf }: Plot): void {
  const limitYs = limits.map(({ value }) => yOf(value));
  const taken: number[] = [];
  const isFree = (top: number): boolean =>
    top + LINE_HEIGHT <= base &&
    limitYs.every((y) => y < top || y > top + LINE_HEIGHT) &&
    taken.every((other) => Math.abs(other - top) >= LINE_HEIGHT);
  for (const { id, label, values, isLine, tone } of series) {
    const tail = values.slice(-Math.ceil(estimateLabelWidth(label) / pitch));
    const y = yOf(maxOrZero(tail));
    const above = [y, ...limitYs.filter((limit) => limit < y && limit > y - LINE_HEIGHT - 2)].map(
      (each) => each - LINE_HEIGHT - 2,
    );
    const below = yOf(Math.min(...tail)) + 2;
    const top = [...above, below].find(isFree) ?? Math.min(y - 2, ...taken) - LINE_HEIGHT;
    sketch.areas.set(id, {
      at: [right - estimateLabelWidth(label) / 2, top + LINE_HEIGHT - 4],
      size: [estimateLabelWidth(label) + 6, 26],
    });
    if (!isLine) continue;
    taken.push(top);
    drawTextLines(sketch, [label], [right, top], tone ?? 'strong', 'end');
  }
}

/** What stands above a chart: the name of its bars, and each limit with its value. */
const keysOf = ({ series, limits = [], unit }: Chart): readonly { words: string; isLimit: boolean }[] => [
  ...series.filter(({ isLine, label }) => !isLine && label).map(({ label }) => ({ words: label, isLimit: false })),
  ...limits.map(({ label, value }) => ({ words: `${label}: ${formatValueWithUnit(value, unit)}`, isLimit: true })),
];

function drawKeys(sketch: Sketch, picture: Chart, left: number): void {
  for (const [index, { words, isLimit }] of keysOf(picture).entries()) {
    const y = CANVAS_MARGIN + (index + 0.5) * LINE_HEIGHT;
    if (isLimit) sketch.wires.push({ from: [left, y], to: [left + SAMPLE - 4, y], state: 'dashed', tone: 'strong' });
    else sketch.bars.push({ at: [left + 4, y - 5], size: [8, 10] });
    drawTextLines(sketch, [words], [left + SAMPLE, y - LINE_HEIGHT / 2], isLimit ? 'strong' : undefined, 'start');
  }
}
