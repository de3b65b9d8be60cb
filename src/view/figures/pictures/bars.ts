/** Lays out a few named amounts as level bars. A chart shares their scale and their tones. */
import type { PictureOf, PictureTone } from '#content/figures/picture.ts';
import type { SceneBar } from '#content/figures/scene.ts';
import {
  formatValueWithUnit,
  type SizedSketch,
  CANVAS_MARGIN,
  createSketch,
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
} from './sketch.ts';

type Bars = PictureOf<'bars'>;
type Chart = PictureOf<'chart'>;
type Bar = Bars['bars'][number];

const BAR = 16;

export function layOutBars(picture: Bars, { states, width, targets }: PictureLayoutContext<Bars>): SizedSketch {
  const all = states.flatMap(({ bars }) => bars);
  const nameOf = (bar: Bar | undefined) => wrapLabel(bar?.label, width * 0.34);
  const amountOf = ({ shown, value }: Bar): string => shown ?? formatValueWithUnit(value, picture.unit);
  const left = CANVAS_MARGIN + maxOrZero(all.map((bar) => estimateLabelWidth(...nameOf(bar)))) + 8;
  const length = width - left - maxOrZero(all.map((bar) => estimateLabelWidth(amountOf(bar)))) - 6 - CANVAS_MARGIN;
  const end = computeScaleMax(
    states,
    all.map(({ value }) => value),
  );
  const lengthOf = (value: number): number => (Math.min(value, end) / end) * length;
  /** An amount follows its bar, or the limit that would run through it. */
  const amountAt = (bar: Bar): number => {
    const start = lengthOf(bar.value) + 6;
    const limits = (picture.limits ?? []).map(({ value }) => lengthOf(value));
    return maxOrZero([
      start,
      ...limits.filter((x) => x > start - 6 && x < start + estimateLabelWidth(amountOf(bar)) + 3).map((x) => x + 6),
    ]);
  };
  const slotsOf = ({ bars }: Bars) => assignPartSlots(states[0]?.bars ?? [], bars);
  const least = targets.length > 0 ? MIN_TAP_TARGET_UNITS : BAR + 10;
  const heights = maxPerSlot(
    states.map((state) => slotsOf(state).map((bar) => Math.max(least, nameOf(bar).length * LINE_HEIGHT + 6))),
  );
  const top = CANVAS_MARGIN + maxOrZero(states.map(({ limits = [] }) => limits.length)) * LINE_HEIGHT;
  const bottom = top + sum(heights);

  const sketch = createSketch();
  for (const [slot, bar] of slotsOf(picture).entries()) {
    if (!bar) continue;
    const y = top + sum(heights.slice(0, slot)) + (heights[slot] ?? 0) / 2;
    const tone = getBarTone(bar.value, bar.tone, picture);
    drawTextLines(sketch, nameOf(bar), [CANVAS_MARGIN, y - (nameOf(bar).length * LINE_HEIGHT) / 2], undefined, 'start');
    if (bar.value > 0) {
      sketch.bars.push({ at: [left, y - BAR / 2], size: [Math.max(2, lengthOf(bar.value)), BAR], tone });
    }
    drawTextLines(sketch, [amountOf(bar)], [left + amountAt(bar), y - LINE_HEIGHT / 2], bar.tone ?? 'strong', 'start');
    sketch.areas.set(bar.id, { at: [width / 2, y], size: [width + 2, MIN_TAP_TARGET_UNITS - 4] });
  }
  for (const [index, { id, label, value }] of (picture.limits ?? []).entries()) {
    const words = `${label}: ${formatValueWithUnit(value, picture.unit)}`;
    const x = left + lengthOf(value);
    drawTextLines(
      sketch,
      [words],
      [clampToCanvas(x, estimateLabelWidth(words), width), CANVAS_MARGIN + index * LINE_HEIGHT],
    );
    sketch.wires.push({ from: [x, top + 2], to: [x, bottom], state: 'dashed', tone: 'strong' });
    sketch.areas.set(id, { at: [x, (top + bottom) / 2], size: [16, bottom - top] });
  }
  return { ...sketch, height: bottom + CANVAS_MARGIN };
}

/** All states share one scale, so that a bar that grows is a value that grows. */
export function computeScaleMax(states: readonly (Bars | Chart)[], values: readonly number[]): number {
  const limits = states.flatMap(({ limits: each = [] }) => each.map(({ value }) => value));
  return states[0]?.most ?? (maxOrZero([...values, ...limits]) || 1);
}

export function getBarTone(value: number, tone: PictureTone, { limits }: Bars | Chart): SceneBar['tone'] {
  if (tone) return tone === 'strong' ? undefined : tone;
  return value > (limits?.[0]?.value ?? Infinity) ? 'bad' : undefined;
}
