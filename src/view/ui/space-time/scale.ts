import type { Run, RunEvent } from '#content/figure.ts';

/** The height that each moment of a run adds if the moments are evenly spread. */
const MOMENT_PX = 25;
const NEAR_PX = 14;
/** A number of consecutive events, and the height that their labels need. */
const CROWD = 6;
const CROWD_PX = 84;
const TOP_PX = 16;

/**
 * Returns a function from a time in the run to its y position. The scale is linear. More moments make the picture
 * taller, and so do moments that are close together, up to a limit. `stretch` makes it taller still.
 */
export function scaleOf(run: Run, spots: readonly { readonly at: number }[], stretch: number): (at: number) => number {
  const moments = new Set([...run.events.flatMap(momentsOf), ...spots.map((spot) => spot.at)]);
  const sorted = [...moments].sort((one, other) => one - other);
  const first = sorted[0] ?? 0;
  const range = Math.max(1, (sorted.at(-1) ?? 1) - first);
  const gaps = sorted.slice(1).map((moment, index) => moment - (sorted[index] ?? 0));
  const even = (MOMENT_PX * Math.max(1, sorted.length - 1)) / range;
  const near = NEAR_PX / Math.min(range, ...gaps);
  const unit = Math.max(even, Math.min(near, even * 1.5), Math.min(crowded(run.events), even * 1.8));
  return (at) => TOP_PX + (at - first) * unit * stretch;
}

/** How many pixels a unit of time needs, so that the labels fit even where the events are closest together. */
function crowded(events: Run['events']): number {
  const stretches = events.slice(CROWD).map((event, index) => event.at - (events[index]?.at ?? event.at));
  return stretches.length === 0 ? 0 : CROWD_PX / Math.max(1, Math.min(...stretches));
}

function momentsOf(event: RunEvent): number[] {
  if (event.kind === 'message') return [event.at, event.arrives];
  return event.kind === 'span' || event.kind === 'cut' ? [event.at, event.until] : [event.at];
}

/** The room to the left of the columns in which the times are written. */
export const AXIS_PX = 38;
const LEAST_GAP_PX = 36;

export interface TimeTick {
  readonly y: number;
  /** Such as "50 ms". */
  readonly text: string;
}

/** Marks round times, as closely as they can be read. `yOf` is linear, and `height` is where the picture ends. */
export function ticksOf({ timeAxis }: Run, yOf: (at: number) => number, height: number): readonly TimeTick[] {
  if (timeAxis === undefined) return [];
  const { unit, perStep } = timeAxis;
  const pxPerUnit = (yOf(1) - yOf(0)) / perStep;
  const least = Math.max(LEAST_GAP_PX / pxPerUnit, unit === 'units' ? 1 : 0);
  const power = 10 ** Math.floor(Math.log10(least));
  const gap = ([1, 2, 5].find((digit) => digit * power >= least) ?? 10) * power;
  const count = Math.floor((height - 6 - yOf(0)) / (gap * pxPerUnit)) + 1;
  return Array.from({ length: count }, (_, index) => ({
    y: yOf(0) + index * gap * pxPerUnit,
    text: `${Number((index * gap).toPrecision(6))}${unit === 'units' ? '' : ` ${unit}`}`,
  })).filter(({ y }) => y >= 6);
}
