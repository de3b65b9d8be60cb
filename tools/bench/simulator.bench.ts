import { raftEntry, raftConfig } from '#simulation/protocols/raft/entry.ts';
import { createTwoPhaseSpec } from '#tests/support/two-phase-spec.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { schedule } from '#simulation/simulator/schedule.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { search } from '#simulation/simulator/search.ts';
import { type System, systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type RunConfig } from '#simulation/simulator/world.ts';
import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, median, type BenchEffort } from './measure.ts';
import { compareSimulators } from './simulator-versions.ts';
import { toyConfig } from '#tests/simulation/simulator/toy-protocol.ts';

const buildRateRow = (what: string, value: number, unit: string, budget = ''): BenchResult => ({
  what,
  measured: `${formatRoundedNumber(value)} ${unit}/s`,
  budget,
});

/** Measures how many events and states the simulator handles per second. Each figure is the median of several runs. */
export async function* benchSimulator(bench: BenchContext): AsyncIterable<BenchResult> {
  const { effort } = bench;
  const link = { latency: [1, 5], loss: 0.01, duplication: 0.01 } as const;
  const counterConfig = toyConfig(4, {
    requests: [[], ...Array.from({ length: 4 }, () => Array.from({ length: 100 }, () => 1))],
    comparesHistory: true,
  });
  const raftExample = raftEntry.example();
  const raftSystem = systemOf(raftConfig({ servers: 3 }, { fires: 2 }, ['x']), ({ network }) => network.length <= 5);
  const faultyCounterSystem = systemOf(toyConfig(3, { budget: { ...noFaults, crashes: 1, drops: 1, fires: 3 } }));
  const stateLimit = 100_000 * effort.scale;
  const counterEventsPerSecond = measureEventsPerSecond(counterConfig, { link, thinkTime: [1, 5] }, effort);
  yield buildRateRow('timed run of a counter with four clients, with history', counterEventsPerSecond, 'events');
  yield buildRateRow(
    'timed run of Raft',
    measureEventsPerSecond(raftExample.config, raftExample.timed, effort),
    'events',
    '≥ 500,000 events/s',
  );
  const measureSearch = <State, Step>(what: string, system: System<State, Step>, limit: number, budget?: string) =>
    buildRateRow(
      `search, ${what}, up to ${formatRoundedNumber(limit)} states`,
      measureEdgesPerSecond(system, limit, effort),
      'edges',
      budget,
    );
  yield measureSearch('Raft at message level', raftSystem, stateLimit, '≥ 150,000 edges/s');
  yield measureSearch('counter with faults', faultyCounterSystem, stateLimit);
  yield measureSearch('two-phase commit with 7 managers', createTwoPhaseSpec(7), 3 * stateLimit);
  yield measureTwoPhaseWithEightManagers(effort);
  yield* compareSimulators(bench);
}

const measureMedian = ({ runs }: BenchEffort, measure: () => number): number =>
  median(Array.from({ length: runs }, measure));

function measureMs(run: () => void): number {
  const start = performance.now();
  run();
  return performance.now() - start;
}

/**
 * Returns the number of simulated events per second. If a run ends before it has produced enough events, it's followed
 * by another run with the next seed.
 */
function measureEventsPerSecond<P extends AnyProtocol>(
  config: RunConfig<P>,
  options: ScheduleOptions<P>,
  effort: BenchEffort,
): number {
  const eventCount = 200_000 * effort.scale;
  const run = (): void => {
    let remainingEvents = eventCount;
    for (let seed = 1; remainingEvents > 0; seed++) {
      for (const _ of schedule(config, seed, options)) if (--remainingEvents <= 0) break;
    }
  };
  return Math.round(eventCount / (measureMedian(effort, () => measureMs(run)) / 1_000));
}

/**
 * Returns the number of moves (edges) that the search explores per second. The goal never matches, so the search can't
 * end early.
 */
function measureEdgesPerSecond<State, Step>(system: System<State, Step>, limit: number, effort: BenchEffort): number {
  return Math.round(
    measureMedian(effort, () => {
      const start = performance.now();
      const result = search(system, () => false, { limit });
      return result.kind === 'found' ? Number.NaN : result.edges / ((performance.now() - start) / 1_000);
    }),
  );
}

function measureTwoPhaseWithEightManagers({ scale }: BenchEffort): BenchResult {
  const start = performance.now();
  const { states } = search(createTwoPhaseSpec(8), () => false, { limit: 2_000_000 * scale });
  const seconds = (performance.now() - start) / 1_000;
  const what = `search, two-phase commit with 8 managers: ${formatRoundedNumber(states)} states of 1,745,408`;
  return buildRateRow(what, states / seconds, 'states');
}
