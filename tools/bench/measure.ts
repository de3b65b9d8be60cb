/** One line of the results. */
export interface BenchResult {
  readonly what: string;
  readonly measured: string;
  /** The budget, or an empty text if the figure is only for comparison. */
  readonly budget: string;
}

/** How many runs to make: a few for a first look, and many for figures that will be published. */
export interface BenchEffort {
  /** For each page. */
  readonly loads: number;
  readonly grades: number;
  /** How often a computation is repeated. */
  readonly runs: number;
  /** The share of their full size that large inputs have. It is below 1 only in the short run. */
  readonly scale: number;
}

/** The value below which this share of the values lies. A share of 0.5 gives the median. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((one, other) => one - other);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? Number.NaN;
}

export const median = (values: readonly number[]): number => quantile(values, 0.5);

export const formatBenchMs = (value: number): string => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`;

export const formatKilobytes = (bytes: number): string => `${(bytes / 1024).toFixed(1)} KB`;

export const formatRoundedNumber = (count: number): string => Math.round(count).toLocaleString('en');

/** Formats a result. The columns have fixed widths, because a line is printed before the next ones are known. */
export const formatBenchResult = ({ what, measured, budget }: BenchResult): string =>
  `  ${what.padEnd(76)} ${measured.padEnd(18)} ${budget}`.trimEnd();
