/**
 * Lays out a few labelled values as horizontal bars. Charts reuse the scale and tone helpers in this file. See
 * `canvas.ts` for states, slots and units.
 */
import type { PictureOf, PictureTone } from '#content/figures/picture.ts';
import type { PixelBar } from '#content/figures/pixel-picture.ts';
import {
  formatValueWithUnit,
  type SizedCanvas,
  CANVAS_MARGIN,
  createCanvas,
  assignPartSlots,
  LINE_HEIGHT,
  wrapLabel,
  maxOrZero,
  maxPerSlot,
  clampToCanvas,
  MIN_TAP_TARGET_UNITS,
  type PictureLayoutContext,
  sum,
  estimateLabelWidth,
  drawTextLines,
} from './canvas.ts';

type Bars = PictureOf<'bars'>;
type Chart = PictureOf<'chart'>;
type Bar = Bars['bars'][number];

const BAR_HEIGHT = 16;

export function layOutBars(picture: Bars, { states, width, targets }: PictureLayoutContext<Bars>): SizedCanvas {
  const allBars = states.flatMap(({ bars }) => bars);
  // From left to right, a row has its label (wrapped to about a third of the width), its bar and its value.
  const wrapBarLabel = (bar: Bar | undefined) => wrapLabel(bar?.label, width * 0.34);
  const formatBarValue = ({ shown: customText, value }: Bar): string =>
    customText ?? formatValueWithUnit(value, picture.unit);
  const barsLeft = CANVAS_MARGIN + maxOrZero(allBars.map((bar) => estimateLabelWidth(...wrapBarLabel(bar)))) + 8;
  const maxBarLength =
    width - barsLeft - maxOrZero(allBars.map((bar) => estimateLabelWidth(formatBarValue(bar)))) - 6 - CANVAS_MARGIN;
  const scaleMax = computeScaleMax(
    states,
    allBars.map(({ value }) => value),
  );
  const valueToLength = (value: number): number => (Math.min(value, scaleMax) / scaleMax) * maxBarLength;
  /**
   * Returns the distance from the start of a bar to its value's label. The label goes after the bar, or after a limit
   * line that would otherwise cross the label.
   */
  const getValueLabelOffset = (bar: Bar): number => {
    const start = valueToLength(bar.value) + 6;
    const limitOffsets = (picture.limits ?? []).map(({ value }) => valueToLength(value));
    return maxOrZero([
      start,
      ...limitOffsets
        .filter((x) => x > start - 6 && x < start + estimateLabelWidth(formatBarValue(bar)) + 3)
        .map((x) => x + 6),
    ]);
  };
  const getBarSlots = ({ bars }: Bars) => assignPartSlots(states[0]?.bars ?? [], bars);
  const minRowHeight = targets.length > 0 ? MIN_TAP_TARGET_UNITS : BAR_HEIGHT + 10;
  const rowHeights = maxPerSlot(
    states.map((state) =>
      getBarSlots(state).map((bar) => Math.max(minRowHeight, wrapBarLabel(bar).length * LINE_HEIGHT + 6)),
    ),
  );
  // Leave one line of text above the bars for each limit's label.
  const top = CANVAS_MARGIN + maxOrZero(states.map(({ limits = [] }) => limits.length)) * LINE_HEIGHT;
  const bottom = top + sum(rowHeights);

  const canvas = createCanvas();
  for (const [slot, bar] of getBarSlots(picture).entries()) {
    if (!bar) continue;
    const y = top + sum(rowHeights.slice(0, slot)) + (rowHeights[slot] ?? 0) / 2;
    const tone = getBarTone(bar.value, bar.tone, picture);
    drawTextLines(
      canvas,
      wrapBarLabel(bar),
      [CANVAS_MARGIN, y - (wrapBarLabel(bar).length * LINE_HEIGHT) / 2],
      undefined,
      'start',
    );
    if (bar.value > 0) {
      canvas.bars.push({
        at: [barsLeft, y - BAR_HEIGHT / 2],
        size: [Math.max(2, valueToLength(bar.value)), BAR_HEIGHT],
        tone,
      });
    }
    drawTextLines(
      canvas,
      [formatBarValue(bar)],
      [barsLeft + getValueLabelOffset(bar), y - LINE_HEIGHT / 2],
      bar.tone ?? 'strong',
      'start',
    );
    canvas.areas.set(bar.id, { at: [width / 2, y], size: [width + 2, MIN_TAP_TARGET_UNITS - 4] });
  }
  for (const [index, { id, label, value }] of (picture.limits ?? []).entries()) {
    const limitLabel = `${label}: ${formatValueWithUnit(value, picture.unit)}`;
    const x = barsLeft + valueToLength(value);
    drawTextLines(
      canvas,
      [limitLabel],
      [clampToCanvas(x, estimateLabelWidth(limitLabel), width), CANVAS_MARGIN + index * LINE_HEIGHT],
    );
    canvas.wires.push({ from: [x, top + 2], to: [x, bottom], state: 'dashed', tone: 'strong' });
    canvas.areas.set(id, { at: [x, (top + bottom) / 2], size: [16, bottom - top] });
  }
  return { ...canvas, height: bottom + CANVAS_MARGIN };
}

/**
 * Returns the top of the scale: the picture's `most` if it's set, or else the largest value or limit. All states share
 * one scale, so a bar only grows when its value does.
 */
export function computeScaleMax(states: readonly (Bars | Chart)[], values: readonly number[]): number {
  const limitValues = states.flatMap(({ limits: stateLimits = [] }) => stateLimits.map(({ value }) => value));
  return states[0]?.most ?? (maxOrZero([...values, ...limitValues]) || 1);
}

/**
 * Returns a bar's tone, or `undefined` for the default colour. A bar without an explicit tone is marked as bad if it
 * exceeds the first limit.
 */
export function getBarTone(value: number, tone: PictureTone, { limits }: Bars | Chart): PixelBar['tone'] {
  if (tone) return tone === 'strong' ? undefined : tone;
  return value > (limits?.[0]?.value ?? Infinity) ? 'bad' : undefined;
}
