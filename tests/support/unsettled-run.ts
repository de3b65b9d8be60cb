import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { schedule, type TimedMove } from '#simulation/simulator/schedule.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import { formatNodeSummary } from './node-summaries.ts';
import { SETTLING_SEED_COUNT, findUnsettledSeeds } from './protocol-runs.ts';
import { formatTranscript } from './transcript.ts';

/** How many of its last moves the story tells. */
const MOVES = 12;

/**
 * Tells how the first run that has not settled by `until` ended, and what each node holds, so that an author sees what
 * is stuck. Empty if all runs have settled.
 */
export function describeUnsettledRun<P extends AnyProtocol>(example: ProtocolExample<P>, until: number): string {
  const seeds = findUnsettledSeeds(example, until);
  const [seed] = seeds;
  if (seed === undefined) return '';
  const { config, timed } = example;
  const run: TimedMove<P>[] = [];
  for (const happening of schedule(config, seed, timed)) {
    if (happening.at > until) break;
    run.push(happening);
  }
  // Each move begins a line, and its consequences are indented.
  const story = formatTranscript(config, run)
    .trimEnd()
    .split(/\n(?! )/);
  const held = (run.at(-1)?.world.nodes ?? []).map(({ status, durable, volatile, clock }, self) => {
    const summary = config.protocol.labels.summary(durable, volatile, self, clock);
    return `    ${nodeName(config, self)} is ${status}: ${formatNodeSummary(summary)}`;
  });
  return [
    `${seeds.length} of ${SETTLING_SEED_COUNT} runs have not settled by ${until}. The first one has seed ${seed}, and ends like this:`,
    ...story.slice(-MOVES),
    'In the end',
    ...held,
  ].join('\n');
}
