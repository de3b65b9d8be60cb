/** One line of the results. */
export interface BenchResult {
  /** The label, which says what was measured. */
  readonly what: string;
  /** The formatted figure, such as "12 ms". */
  readonly measured: string;
  /** The budget, or an empty string if the figure is only for comparison. */
  readonly budget: string;
}

/** How much to measure: a few runs for a first look, and many for figures that will be published. */
export interface BenchEffort {
  /** How often each version is measured (see `turns.ts`). Slow benchmarks set a lower limit. */
  readonly turns: number;
  /** The size of large inputs, as a fraction of their full size. It's only below 1 with `--short`. */
  readonly scale: number;
}

/**
 * Returns the value at this fraction (0 to 1) of the sorted values, without interpolating. Returns `NaN` for an empty
 * list.
 */
export function quantile(values: readonly number[], fraction: number): number {
  const sortedValues = [...values].sort((a, b) => a - b);
  return sortedValues[Math.min(sortedValues.length - 1, Math.floor(fraction * sortedValues.length))] ?? Number.NaN;
}

export const median = (values: readonly number[]): number => quantile(values, 0.5);

export const formatBenchMs = (value: number): string => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`;

export const formatKilobytes = (bytes: number): string => `${(bytes / 1024).toFixed(1)} KB`;

export const formatRoundedNumber = (count: number): string => Math.round(count).toLocaleString('en');

/**
 * Formats a result as one line. The columns have fixed widths, because each line is printed before the next is known.
 */
export const formatBenchResult = ({ what, measured, budget }: BenchResult): string =>
  `  ${what.padEnd(76)} ${measured.padEnd(18)} ${budget}`.trimEnd();
