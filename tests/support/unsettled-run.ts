import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { schedule, type TimedMove } from '#simulation/simulator/schedule.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import { formatNodeSummary } from './node-summaries.ts';
import { SETTLING_SEED_COUNT, findUnsettledSeeds } from './protocol-runs.ts';
import { formatTranscript } from './transcript.ts';

/** The number of moves to show from the end of the run. */
const MAX_DISPLAYED_MOVES = 12;

/**
 * Describes the last moves of the first run that hasn't settled by `endTime`, and each node's final state, so that an
 * author can see what's stuck. Returns an empty string if all runs have settled.
 */
export function describeUnsettledRun<P extends AnyProtocol>(example: ProtocolExample<P>, endTime: number): string {
  const seeds = findUnsettledSeeds(example, endTime);
  const [seed] = seeds;
  if (seed === undefined) return '';
  const { config, timed } = example;
  const timedMoves: TimedMove<P>[] = [];
  for (const timedMove of schedule(config, seed, timed)) {
    if (timedMove.at > endTime) break;
    timedMoves.push(timedMove);
  }
  // Split the transcript into one entry per move. Each move starts a new line, and its effects are indented.
  const transcriptEntries = formatTranscript(config, timedMoves)
    .trimEnd()
    .split(/\n(?! )/);
  const nodeLines = (timedMoves.at(-1)?.world.nodes ?? []).map(({ status, durable, volatile, clock }, nodeId) => {
    const summary = config.protocol.labels.summary(durable, volatile, nodeId, clock);
    return `    ${nodeName(config, nodeId)} is ${status}: ${formatNodeSummary(summary)}`;
  });
  return [
    `${seeds.length} of ${SETTLING_SEED_COUNT} runs have not settled by ${endTime}. The first one has seed ${seed}, and ends like this:`,
    ...transcriptEntries.slice(-MAX_DISPLAYED_MOVES),
    'In the end',
    ...nodeLines,
  ].join('\n');
}
