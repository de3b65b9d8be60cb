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

const rate = (what: string, value: number, unit: string, budget = ''): BenchResult => ({
  what,
  measured: `${formatRoundedNumber(value)} ${unit}/s`,
  budget,
});

/** Measures how many events and states the simulator handles each second. Each figure is the median of several runs. */
export async function* benchSimulator(bench: BenchContext): AsyncIterable<BenchResult> {
  const { effort } = bench;
  const link = { latency: [1, 5], loss: 0.01, duplication: 0.01 } as const;
  const counter = toyConfig(4, {
    requests: [[], ...Array.from({ length: 4 }, () => Array.from({ length: 100 }, () => 1))],
    comparesHistory: true,
  });
  const raft = raftEntry.example();
  const messages = systemOf(raftConfig({ servers: 3 }, { fires: 2 }, ['x']), ({ network }) => network.length <= 5);
  const faulty = systemOf(toyConfig(3, { budget: { ...noFaults, crashes: 1, drops: 1, fires: 3 } }));
  const states = 100_000 * effort.scale;
  const counterEvents = eventsASecond(counter, { link, thinkTime: [1, 5] }, effort);
  yield rate('timed run of a counter with four clients, with history', counterEvents, 'events');
  yield rate('timed run of Raft', eventsASecond(raft.config, raft.timed, effort), 'events', '≥ 500,000 events/s');
  const searched = <State, Step>(what: string, system: System<State, Step>, limit: number, budget?: string) =>
    rate(
      `search, ${what}, up to ${formatRoundedNumber(limit)} states`,
      edgesASecond(system, limit, effort),
      'edges',
      budget,
    );
  yield searched('Raft at message level', messages, states, '≥ 150,000 edges/s');
  yield searched('counter with faults', faulty, states);
  yield searched('two-phase commit with 7 managers', createTwoPhaseSpec(7), 3 * states);
  yield twoPhaseOfEight(effort);
  yield* compareSimulators(bench);
}

const middle = ({ runs }: BenchEffort, measure: () => number): number => median(Array.from({ length: runs }, measure));

function msOf(run: () => void): number {
  const start = performance.now();
  run();
  return performance.now() - start;
}

/** If a run ends before it has had enough events, another run with the next seed follows. */
function eventsASecond<P extends AnyProtocol>(
  config: RunConfig<P>,
  options: ScheduleOptions<P>,
  patience: BenchEffort,
): number {
  const events = 200_000 * patience.scale;
  const run = (): void => {
    let left = events;
    for (let seed = 1; left > 0; seed++) {
      for (const _ of schedule(config, seed, options)) if (--left <= 0) break;
    }
  };
  return Math.round(events / (middle(patience, () => msOf(run)) / 1_000));
}

function edgesASecond<State, Step>(system: System<State, Step>, limit: number, patience: BenchEffort): number {
  return Math.round(
    middle(patience, () => {
      const start = performance.now();
      const result = search(system, () => false, { limit });
      return result.kind === 'found' ? Number.NaN : result.edges / ((performance.now() - start) / 1_000);
    }),
  );
}

function twoPhaseOfEight({ scale }: BenchEffort): BenchResult {
  const start = performance.now();
  const { states } = search(createTwoPhaseSpec(8), () => false, { limit: 2_000_000 * scale });
  const seconds = (performance.now() - start) / 1_000;
  const what = `search, two-phase commit with 8 managers: ${formatRoundedNumber(states)} states of 1,745,408`;
  return rate(what, states / seconds, 'states');
}
