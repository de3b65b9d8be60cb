/** Compares things by measuring them in turns, so that a change in the machine's speed affects them all alike. */
import { LAST_RELEASE } from '#tests/support/other-commits.ts';
import { type BenchResult, median, formatBenchMs, quantile } from './measure.ts';

/** The results of one contender, with one for each turn. */
export interface BenchSeries<Result> {
  readonly name: string;
  readonly results: readonly Result[];
}

/** Every turn begins with another contender, because the first one may have an advantage. */
export async function measureInTurns<Contender extends { readonly name: string }, Result>(
  contenders: readonly Contender[],
  turns: number,
  measure: (contender: Contender) => Result | Promise<Result>,
): Promise<readonly BenchSeries<Result>[]> {
  const all = contenders.map((contender) => ({ contender, results: [] as Result[] }));
  for (let turn = 0; turn < turns; turn++) {
    const first = turn % all.length;
    for (const { contender, results } of [...all.slice(first), ...all.slice(0, first)]) {
      results.push(await measure(contender));
    }
  }
  return all.map(({ contender: { name }, results }) => ({ name, results }));
}

/** "0.52 (0.48–0.57)": the median of the turns' own ratios, and the range of their middle half. */
export function formatTimeRatio(times: readonly number[], otherTimes: readonly number[]): string {
  const ratios = times.map((time, turn) => time / (otherTimes[turn] ?? Number.NaN));
  const at = (share: number) => quantile(ratios, share).toFixed(2);
  return `${at(0.5)} (${at(0.25)}–${at(0.75)})`;
}

/** The median time of the first series, and below it each other one with the ratio to it. `goals` are by name. */
export function buildComparisonRows<Result>(
  what: string,
  [own, ...others]: readonly BenchSeries<Result>[],
  timeOf: (result: Result) => number,
  goals: Readonly<Record<string, number>> = {},
): readonly BenchResult[] {
  const times = own?.results.map(timeOf) ?? [];
  return [
    { what, measured: formatBenchMs(median(times)), budget: '' },
    ...others.map(({ name, results }) => ({
      what: `  as a ratio to ${name}, which takes ${formatBenchMs(median(results.map(timeOf)))}`,
      measured: formatTimeRatio(times, results.map(timeOf)),
      budget: name in goals ? `≤ ${goals[name]}` : '',
    })),
  ];
}

/** The median and the 95th percentile of the times that a tap or a key took to show its effect. */
export const buildTapRow = (what: string, times: readonly number[], goalMs?: number): BenchResult => ({
  what: `${what}, 4× CPU, median · p95 of ${times.length}`,
  measured: `${formatBenchMs(median(times))} · ${formatBenchMs(quantile(times, 0.95))}`,
  budget: goalMs === undefined ? '' : `≤ ${goalMs} ms`,
});

/** A tap whose goal is to be no slower than in the last release. Each turn has timed it several times. */
export function buildTapComparisonRows<Result>(
  what: string,
  series: readonly BenchSeries<Result>[],
  timesOf: (result: Result) => readonly number[],
): readonly BenchResult[] {
  const [, ...ratios] = buildComparisonRows(what, series, (result) => median(timesOf(result)), { [LAST_RELEASE]: 1 });
  return [buildTapRow(what, series[0]?.results.flatMap(timesOf) ?? []), ...ratios];
}
