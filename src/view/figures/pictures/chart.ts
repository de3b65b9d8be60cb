/** Lays out data series as a chart of vertical bars and lines. See `canvas.ts` for states, parts and units. */
import type { PictureOf } from '#content/figures/picture.ts';
import { computeScaleMax, getBarTone } from './bars.ts';
import {
  formatValueWithUnit,
  type SizedCanvas,
  CANVAS_MARGIN,
  createCanvas,
  LINE_HEIGHT,
  maxOrZero,
  clampToCanvas,
  type PictureLayoutContext,
  type PictureCanvas,
  estimateLabelWidth,
  drawTextLines,
} from './canvas.ts';

type Chart = PictureOf<'chart'>;

const PLOT_HEIGHT = 84;
/** The width reserved for the swatch in front of a legend entry's text. */
const SWATCH_WIDTH = 20;

/** The area in which a chart's values are plotted. */
interface Plot {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly baselineY: number;
  /** The horizontal distance between two consecutive values. */
  readonly valueSpacing: number;
  readonly yOf: (value: number) => number;
}

export function layOutChart(picture: Chart, { states, width }: PictureLayoutContext<Chart>): SizedCanvas {
  const seriesValues = states.flatMap(({ series }) => series.map(({ values }) => values));
  const scaleMax = computeScaleMax(states, seriesValues.flat());
  // The y axis labels go to the left of the plot.
  const left = CANVAS_MARGIN + estimateLabelWidth(formatValueWithUnit(scaleMax, picture.unit)) + 5;
  const right = width - CANVAS_MARGIN;
  const valueSpacing = (right - left) / maxOrZero(seriesValues.map(({ length }) => length));
  const hasLines = states.some(({ series }) => series.some(({ isLine }) => isLine));
  // Above the plot are the legend and, if any series is a line, room for a line's label.
  const top =
    CANVAS_MARGIN +
    maxOrZero(states.map((state) => listLegendEntries(state).length)) * LINE_HEIGHT +
    (hasLines ? LINE_HEIGHT : 0) +
    8;
  const baselineY = top + PLOT_HEIGHT;
  const plot: Plot = {
    left,
    right,
    top,
    baselineY,
    valueSpacing,
    yOf: (value) => baselineY - (Math.min(value, scaleMax) / scaleMax) * PLOT_HEIGHT,
  };

  const canvas = createCanvas();
  drawLegend(canvas, picture, left);
  drawTextLines(
    canvas,
    [formatValueWithUnit(scaleMax, picture.unit)],
    [left - 5, top - LINE_HEIGHT / 2],
    undefined,
    'end',
  );
  drawTextLines(canvas, ['0'], [left - 5, baselineY - LINE_HEIGHT + 3], undefined, 'end');
  drawXAxis(canvas, picture, plot);
  drawSeries(canvas, picture, plot);
  drawLineLabels(canvas, picture, plot);
  for (const { id, value } of picture.limits ?? []) {
    const y = plot.yOf(value);
    canvas.wires.push({ from: [left, y], to: [right, y], state: 'dashed', tone: 'strong' });
    canvas.areas.set(id, { at: [(left + right) / 2, y], size: [width - left, 16] });
  }
  const hasAxisLabels = states.some(({ across = [], spans = [] }) => across.length + spans.length > 0);
  return { ...canvas, height: baselineY + CANVAS_MARGIN + (hasAxisLabels ? LINE_HEIGHT + 3 : 2) };
}

/** Draws the baseline, the labels along it (`across`) and the shaded ranges (`spans`). */
function drawXAxis(
  canvas: PictureCanvas,
  { across = [], spans = [] }: Chart,
  { left, right, top, baselineY, valueSpacing }: Plot,
): void {
  canvas.wires.push({ from: [left, baselineY], to: [right, baselineY], state: 'faint' });
  for (const [index, axisLabel] of across.entries()) {
    // Spread the labels evenly, with the first and last flush with the plot's edges. A single label is centred.
    const fraction = across.length === 1 ? 0.5 : index / (across.length - 1);
    const freeWidth = right - left - estimateLabelWidth(axisLabel);
    if (axisLabel) {
      drawTextLines(
        canvas,
        [axisLabel],
        [left + estimateLabelWidth(axisLabel) / 2 + fraction * freeWidth, baselineY + 3],
      );
    }
  }
  for (const { id, label, from, to } of spans) {
    // `from` and `to` are inclusive, and count the values from 1.
    const x = left + (from - 1) * valueSpacing;
    const spanWidth = (to - from + 1) * valueSpacing;
    canvas.bars.push({ at: [x, top], size: [spanWidth, PLOT_HEIGHT], tone: 'frame' });
    drawTextLines(
      canvas,
      [label],
      [clampToCanvas(x + spanWidth / 2, estimateLabelWidth(label), right + CANVAS_MARGIN), baselineY + 3],
    );
    canvas.areas.set(id, { at: [x + spanWidth / 2, baselineY - PLOT_HEIGHT / 2], size: [spanWidth, PLOT_HEIGHT + 6] });
  }
}

function drawSeries(canvas: PictureCanvas, picture: Chart, { left, baselineY, valueSpacing, yOf }: Plot): void {
  for (const { id, values, isLine, tone } of picture.series) {
    for (const [index, value] of values.entries()) {
      const x = left + (index + 0.5) * valueSpacing;
      const y = yOf(value);
      const previousValue = values[index - 1];
      if (isLine && previousValue !== undefined) {
        canvas.wires.push({ from: [x - valueSpacing, yOf(previousValue)], to: [x, y], tone });
      }
      if (!isLine && value > 0) {
        const size: [number, number] = [valueSpacing * 0.7, Math.max(1.5, baselineY - y)];
        canvas.bars.push({ at: [x - size[0] / 2, baselineY - size[1]], size, tone: getBarTone(value, tone, picture) });
      }
      // A target can refer to a single value, as in `latency.2` for the second one.
      canvas.areas.set(`${id}.${index + 1}`, {
        at: [x, baselineY - PLOT_HEIGHT / 2],
        size: [valueSpacing, PLOT_HEIGHT + 6],
      });
    }
  }
}

/**
 * Labels each line near its right end, in the first free position: above the line, above a limit that's in the way, or
 * below the line. If none is free, the label goes above the other labels. A bar series gets a target area but no label,
 * because the legend names it.
 */
function drawLineLabels(
  canvas: PictureCanvas,
  { series, limits = [] }: Chart,
  { right, baselineY, valueSpacing, yOf }: Plot,
): void {
  const limitYs = limits.map(({ value }) => yOf(value));
  const usedLabelTops: number[] = [];
  const isFree = (top: number): boolean =>
    top + LINE_HEIGHT <= baselineY &&
    limitYs.every((y) => y < top || y > top + LINE_HEIGHT) &&
    usedLabelTops.every((usedTop) => Math.abs(usedTop - top) >= LINE_HEIGHT);
  for (const { id, label, values, isLine, tone } of series) {
    const valuesNearLabel = values.slice(-Math.ceil(estimateLabelWidth(label) / valueSpacing));
    const y = yOf(maxOrZero(valuesNearLabel));
    const topsAbove = [y, ...limitYs.filter((limitY) => limitY < y && limitY > y - LINE_HEIGHT - 2)].map(
      (anchorY) => anchorY - LINE_HEIGHT - 2,
    );
    const topBelow = yOf(Math.min(...valuesNearLabel)) + 2;
    const top = [...topsAbove, topBelow].find(isFree) ?? Math.min(y - 2, ...usedLabelTops) - LINE_HEIGHT;
    canvas.areas.set(id, {
      at: [right - estimateLabelWidth(label) / 2, top + LINE_HEIGHT - 4],
      size: [estimateLabelWidth(label) + 6, 26],
    });
    if (!isLine) continue;
    usedLabelTops.push(top);
    drawTextLines(canvas, [label], [right, top], tone ?? 'strong', 'end');
  }
}

/** Lists the entries of the legend above a chart: the name of its bar series, and each limit with its value. */
const listLegendEntries = ({ series, limits = [], unit }: Chart): readonly { text: string; isLimit: boolean }[] => [
  ...series.filter(({ isLine, label }) => !isLine && label).map(({ label }) => ({ text: label, isLimit: false })),
  ...limits.map(({ label, value }) => ({ text: `${label}: ${formatValueWithUnit(value, unit)}`, isLimit: true })),
];

function drawLegend(canvas: PictureCanvas, picture: Chart, left: number): void {
  for (const [index, { text, isLimit }] of listLegendEntries(picture).entries()) {
    const y = CANVAS_MARGIN + (index + 0.5) * LINE_HEIGHT;
    if (isLimit) {
      canvas.wires.push({ from: [left, y], to: [left + SWATCH_WIDTH - 4, y], state: 'dashed', tone: 'strong' });
    } else canvas.bars.push({ at: [left + 4, y - 5], size: [8, 10] });
    drawTextLines(canvas, [text], [left + SWATCH_WIDTH, y - LINE_HEIGHT / 2], isLimit ? 'strong' : undefined, 'start');
  }
}
