/**
 * Compares contenders, such as two versions of the app, by measuring them in turns. Each turn measures every contender
 * once, so a change in the machine's speed affects them all equally.
 */
import { type BenchResult, median, formatBenchMs, quantile } from './measure.ts';

/** One contender's results, with one result per turn. */
export interface BenchSeries<Result> {
  readonly name: string;
  readonly results: readonly Result[];
}

/**
 * Returns each contender's results, in the order of `contenders`. Each turn starts with the next contender, because
 * going first may be an advantage.
 */
export async function measureInTurns<Contender extends { readonly name: string }, Result>(
  contenders: readonly Contender[],
  turns: number,
  measure: (contender: Contender) => Result | Promise<Result>,
): Promise<readonly BenchSeries<Result>[]> {
  const entries = contenders.map((contender) => ({ contender, results: [] as Result[] }));
  for (let turn = 0; turn < turns; turn++) {
    const startIndex = turn % entries.length;
    for (const { contender, results } of [...entries.slice(startIndex), ...entries.slice(0, startIndex)]) {
      results.push(await measure(contender));
    }
  }
  return entries.map(({ contender: { name }, results }) => ({ name, results }));
}

/** Formats the median and the interquartile range of the per-turn ratios, such as "0.52 (0.48–0.57)". */
export function formatTimeRatio(times: readonly number[], baselineTimes: readonly number[]): string {
  const ratios = times.map((time, turn) => time / (baselineTimes[turn] ?? Number.NaN));
  const formatQuantile = (fraction: number) => quantile(ratios, fraction).toFixed(2);
  return `${formatQuantile(0.5)} (${formatQuantile(0.25)}–${formatQuantile(0.75)})`;
}

/**
 * Builds a row with the first series' median time. Each other series is a baseline, and gets a row with the first
 * series' time divided by the baseline's. `goals` maps a baseline's name to the highest acceptable ratio.
 */
export function buildComparisonRows<Result>(
  what: string,
  [mainSeries, ...baselines]: readonly BenchSeries<Result>[],
  getTime: (result: Result) => number,
  goals: Readonly<Record<string, number>> = {},
): readonly BenchResult[] {
  const times = mainSeries?.results.map(getTime) ?? [];
  return [
    { what, measured: formatBenchMs(median(times)), budget: '' },
    ...baselines.map(({ name, results }) => ({
      what: `  as a ratio to ${name}, which takes ${formatBenchMs(median(results.map(getTime)))}`,
      measured: formatTimeRatio(times, results.map(getTime)),
      budget: name in goals ? `≤ ${goals[name]}` : '',
    })),
  ];
}

/** The times in ms that one turn has measured, by label. */
export type LabelledTimes = Readonly<Record<string, number>>;

/** Builds the comparison rows of every label that the first series has. */
export const buildLabelledRows = (
  input: string,
  series: readonly BenchSeries<LabelledTimes>[],
): readonly BenchResult[] =>
  Object.keys(series[0]?.results[0] ?? {}).flatMap((label) =>
    buildComparisonRows(`${input}: ${label}`, series, (times) => times[label] ?? Number.NaN),
  );
