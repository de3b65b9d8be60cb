/** Lays out a few named amounts as level bars. A chart shares their scale and their tones. */
import type { PictureOf, Tone } from '#content/figures/picture.ts';
import type { SceneBar } from '#content/figures/scene.ts';
import {
  amountWords,
  type Drawn,
  EDGE,
  emptySketch,
  inSlots,
  LINE,
  linesOf,
  most,
  mostOfEach,
  onCanvas,
  REACH,
  type Setting,
  sum,
  widthOf,
  write,
} from './sketch.ts';

type Bars = PictureOf<'bars'>;
type Chart = PictureOf<'chart'>;
type Bar = Bars['bars'][number];

const BAR = 16;

export function layOutBars(picture: Bars, { states, width, targets }: Setting<Bars>): Drawn {
  const all = states.flatMap(({ bars }) => bars);
  const nameOf = (bar: Bar | undefined) => linesOf(bar?.label, width * 0.34);
  const amountOf = ({ shown, value }: Bar): string => shown ?? amountWords(value, picture.unit);
  const left = EDGE + most(all.map((bar) => widthOf(...nameOf(bar)))) + 8;
  const length = width - left - most(all.map((bar) => widthOf(amountOf(bar)))) - 6 - EDGE;
  const end = scaleEnd(
    states,
    all.map(({ value }) => value),
  );
  const lengthOf = (value: number): number => (Math.min(value, end) / end) * length;
  /** An amount follows its bar, or the limit that would run through it. */
  const amountAt = (bar: Bar): number => {
    const start = lengthOf(bar.value) + 6;
    const limits = (picture.limits ?? []).map(({ value }) => lengthOf(value));
    return most([
      start,
      ...limits.filter((x) => x > start - 6 && x < start + widthOf(amountOf(bar)) + 3).map((x) => x + 6),
    ]);
  };
  const slotsOf = ({ bars }: Bars) => inSlots(states[0]?.bars ?? [], bars);
  const least = targets.length > 0 ? REACH : BAR + 10;
  const heights = mostOfEach(
    states.map((state) => slotsOf(state).map((bar) => Math.max(least, nameOf(bar).length * LINE + 6))),
  );
  const top = EDGE + most(states.map(({ limits = [] }) => limits.length)) * LINE;
  const bottom = top + sum(heights);

  const sketch = emptySketch();
  for (const [slot, bar] of slotsOf(picture).entries()) {
    if (!bar) continue;
    const y = top + sum(heights.slice(0, slot)) + (heights[slot] ?? 0) / 2;
    const tone = toneOfAmount(bar.value, bar.tone, picture);
    write(sketch, nameOf(bar), [EDGE, y - (nameOf(bar).length * LINE) / 2], undefined, 'start');
    if (bar.value > 0) {
      sketch.bars.push({ at: [left, y - BAR / 2], size: [Math.max(2, lengthOf(bar.value)), BAR], tone });
    }
    write(sketch, [amountOf(bar)], [left + amountAt(bar), y - LINE / 2], bar.tone ?? 'strong', 'start');
    sketch.areas.set(bar.id, { at: [width / 2, y], size: [width + 2, REACH - 4] });
  }
  for (const [index, { id, label, value }] of (picture.limits ?? []).entries()) {
    const words = `${label}: ${amountWords(value, picture.unit)}`;
    const x = left + lengthOf(value);
    write(sketch, [words], [onCanvas(x, widthOf(words), width), EDGE + index * LINE]);
    sketch.wires.push({ from: [x, top + 2], to: [x, bottom], state: 'dashed', tone: 'strong' });
    sketch.areas.set(id, { at: [x, (top + bottom) / 2], size: [16, bottom - top] });
  }
  return { ...sketch, height: bottom + EDGE };
}

/** All states share one scale, so that a bar that grows is a value that grows. */
export function scaleEnd(states: readonly (Bars | Chart)[], values: readonly number[]): number {
  const limits = states.flatMap(({ limits: each = [] }) => each.map(({ value }) => value));
  return states[0]?.most ?? (most([...values, ...limits]) || 1);
}

export function toneOfAmount(value: number, tone: Tone, { limits }: Bars | Chart): SceneBar['tone'] {
  if (tone) return tone === 'strong' ? undefined : tone;
  return value > (limits?.[0]?.value ?? Infinity) ? 'bad' : undefined;
}
