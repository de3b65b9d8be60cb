/** One line of the results. */
export interface Measured {
  readonly what: string;
  readonly measured: string;
  /** The budget, or an empty text if the figure is only for comparison. */
  readonly budget: string;
}

/** How many runs to make: a few for a first look, and many for figures that will be published. */
export interface Patience {
  /** For each page. */
  readonly loads: number;
  readonly grades: number;
}

/** The value below which this share of the values lies. A share of 0.5 gives the median. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((one, other) => one - other);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? Number.NaN;
}

export const median = (values: readonly number[]): number => quantile(values, 0.5);

export const milliseconds = (value: number): string => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`;

export const kilobytes = (bytes: number): string => `${(bytes / 1024).toFixed(1)} KB`;

/** Formats the results as a table. */
export function table(rows: readonly Measured[]): string {
  const lines = [['what', 'measured', 'budget'], ...rows.map(({ what, measured, budget }) => [what, measured, budget])];
  const widths = [0, 1, 2].map((column) => Math.max(...lines.map((line) => (line[column] ?? '').length)));
  const written = lines.map((line) =>
    line
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join(' | ')
      .trimEnd(),
  );
  const rule = widths.map((width) => '-'.repeat(width)).join('-|-');
  return [written[0], rule, ...written.slice(1)].join('\n');
}
