import css from './chart.module.css';

export interface Bar {
  /** The full name, which the table shows: "Tuesday 3 June". */
  readonly name: string;
  /** A short label under the bar. It is empty if there is no room for every label. */
  readonly tick: string;
  readonly value: number;
}

interface BarChartProps {
  readonly caption: string;
  /** What is counted: "cards". */
  readonly unit: string;
  readonly bars: readonly Bar[];
}

const WIDTH = 320;
const HEIGHT = 120;
const LEFT = 28;
const BASE = 100;
const TOP = 10;

/** A bar for each day or month, for example of a forecast. */
export function BarChart({ caption, unit, bars }: BarChartProps) {
  const most = niceTop(Math.max(0, ...bars.map((bar) => bar.value)));
  const pitch = (WIDTH - LEFT) / Math.max(1, bars.length);
  const heightOf = (value: number) => ((BASE - TOP) * value) / most;
  return (
    <div class={css.chart}>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
        <path class={css.grid} d={`M${LEFT} ${TOP}H${WIDTH}M${LEFT} ${(TOP + BASE) / 2}H${WIDTH}`} />
        <text class={css.tick} x={LEFT - 6} y={TOP + 4} text-anchor="end">
          {most}
        </text>
        {bars.map((bar, index) => {
          const height = heightOf(bar.value);
          const x = LEFT + pitch * index;
          return (
            <g key={bar.name}>
              <rect
                class={css.bar}
                x={x + pitch * 0.15}
                y={BASE - height}
                width={pitch * 0.7}
                height={height}
                rx={Math.min(3, pitch / 6)}
              />
              <text class={css.tick} x={x + pitch / 2} y={HEIGHT - 4} text-anchor="middle">
                {bar.tick}
              </text>
            </g>
          );
        })}
        <path class={css.axis} d={`M${LEFT} ${BASE}H${WIDTH}`} />
      </svg>
      <ChartTable {...{ caption, unit, bars }} />
    </div>
  );
}

/** The values of a chart as a table, for readers who cannot see the chart. */
function ChartTable({ caption, unit, bars }: BarChartProps) {
  return (
    <div class="hidden-text">
      <table>
        <caption>{caption}</caption>
        <thead>
          <tr>
            <th scope="col">When</th>
            <th scope="col">{unit}</th>
          </tr>
        </thead>
        <tbody>
          {bars.map(({ name, value }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A round number of at least `value`, where an axis can end. It is even, so that half of it is a whole number too. */
export function niceTop(value: number): number {
  if (value <= 2) return 2;
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 4, 6, 8, 10].map((step) => step * power).find((top) => top >= value) ?? 10 * power;
}
