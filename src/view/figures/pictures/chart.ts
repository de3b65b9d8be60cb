/** Lays out rows of values as a chart of upright bars and lines. */
import type { PictureOf } from '#content/figures/picture.ts';
import { scaleEnd, toneOfAmount } from './bars.ts';
import {
  amountWords,
  type Drawn,
  EDGE,
  emptySketch,
  LINE,
  most,
  onCanvas,
  type Setting,
  type Sketch,
  widthOf,
  write,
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

export function layOutChart(picture: Chart, { states, width }: Setting<Chart>): Drawn {
  const rows = states.flatMap(({ series }) => series.map(({ values }) => values));
  const end = scaleEnd(states, rows.flat());
  const left = EDGE + widthOf(amountWords(end, picture.unit)) + 5;
  const right = width - EDGE;
  const pitch = (right - left) / most(rows.map(({ length }) => length));
  const hasLines = states.some(({ series }) => series.some(({ isLine }) => isLine));
  const top = EDGE + most(states.map((state) => keysOf(state).length)) * LINE + (hasLines ? LINE : 0) + 8;
  const base = top + PLOT;
  const plot: Plot = { left, right, top, base, pitch, yOf: (value) => base - (Math.min(value, end) / end) * PLOT };

  const sketch = emptySketch();
  drawKeys(sketch, picture, left);
  write(sketch, [amountWords(end, picture.unit)], [left - 5, top - LINE / 2], undefined, 'end');
  write(sketch, ['0'], [left - 5, base - LINE + 3], undefined, 'end');
  drawFoot(sketch, picture, plot);
  drawSeries(sketch, picture, plot);
  nameLines(sketch, picture, plot);
  for (const { id, value } of picture.limits ?? []) {
    const y = plot.yOf(value);
    sketch.wires.push({ from: [left, y], to: [right, y], state: 'dashed', tone: 'strong' });
    sketch.areas.set(id, { at: [(left + right) / 2, y], size: [width - left, 16] });
  }
  const hasFoot = states.some(({ across = [], spans = [] }) => across.length + spans.length > 0);
  return { ...sketch, height: base + EDGE + (hasFoot ? LINE + 3 : 2) };
}

function drawFoot(sketch: Sketch, { across = [], spans = [] }: Chart, { left, right, top, base, pitch }: Plot): void {
  sketch.wires.push({ from: [left, base], to: [right, base], state: 'faint' });
  for (const [index, words] of across.entries()) {
    const share = across.length === 1 ? 0.5 : index / (across.length - 1);
    const room = right - left - widthOf(words);
    if (words) write(sketch, [words], [left + widthOf(words) / 2 + share * room, base + 3]);
  }
  for (const { id, label, from, to } of spans) {
    const x = left + (from - 1) * pitch;
    const length = (to - from + 1) * pitch;
    sketch.bars.push({ at: [x, top], size: [length, PLOT], tone: 'frame' });
    write(sketch, [label], [onCanvas(x + length / 2, widthOf(label), right + EDGE), base + 3]);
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
        sketch.bars.push({ at: [x - size[0] / 2, base - size[1]], size, tone: toneOfAmount(value, tone, picture) });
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
    top + LINE <= base &&
    limitYs.every((y) => y < top || y > top + LINE) &&
    taken.every((other) => Math.abs(other - top) >= LINE);
  for (const { id, label, values, isLine, tone } of series) {
    const tail = values.slice(-Math.ceil(widthOf(label) / pitch));
    const y = yOf(most(tail));
    const above = [y, ...limitYs.filter((limit) => limit < y && limit > y - LINE - 2)].map((each) => each - LINE - 2);
    const below = yOf(Math.min(...tail)) + 2;
    const top = [...above, below].find(isFree) ?? Math.min(y - 2, ...taken) - LINE;
    sketch.areas.set(id, { at: [right - widthOf(label) / 2, top + LINE - 4], size: [widthOf(label) + 6, 26] });
    if (!isLine) continue;
    taken.push(top);
    write(sketch, [label], [right, top], tone ?? 'strong', 'end');
  }
}

/** What stands above a chart: the name of its bars, and each limit with its value. */
const keysOf = ({ series, limits = [], unit }: Chart): readonly { words: string; isLimit: boolean }[] => [
  ...series.filter(({ isLine, label }) => !isLine && label).map(({ label }) => ({ words: label, isLimit: false })),
  ...limits.map(({ label, value }) => ({ words: `${label}: ${amountWords(value, unit)}`, isLimit: true })),
];

function drawKeys(sketch: Sketch, picture: Chart, left: number): void {
  for (const [index, { words, isLimit }] of keysOf(picture).entries()) {
    const y = EDGE + (index + 0.5) * LINE;
    if (isLimit) sketch.wires.push({ from: [left, y], to: [left + SAMPLE - 4, y], state: 'dashed', tone: 'strong' });
    else sketch.bars.push({ at: [left + 4, y - 5], size: [8, 10] });
    write(sketch, [words], [left + SAMPLE, y - LINE / 2], isLimit ? 'strong' : undefined, 'start');
  }
}
