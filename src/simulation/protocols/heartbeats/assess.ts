/** Whether the timeout outlasts every silence of a healthy node, and if not, the run in which A suspects B wrongly. */
import type { ConfigAssessment, AssessmentInput } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { RunConfig } from '#simulation/simulator/world.ts';
import type { Heartbeats } from './protocol.ts';

export function assessHeartbeats({ options, latency, loss }: AssessmentInput): ConfigAssessment<Heartbeats> {
  const timeout = Number(options['timeout']);
  const slowest = Math.ceil(latency[1]);
  // A second passes between two heartbeats, and A's clock can be a second ahead of B's.
  const longestSilence = slowest + 2;
  if (timeout <= longestSilence) {
    return {
      kind: 'unsafe',
      text: `A heartbeat takes up to ${slowest} s, so A’s clock can count ${longestSilence} s between two of them. With a timeout of ${timeout} s, A can suspect B although B is well.`,
      breakingRun: (config) => silenceOf(config, timeout, false),
    };
  }
  if (loss > 0) {
    return {
      kind: 'unsafe',
      text: 'If enough heartbeats in a row get lost, A suspects B although B is well. A longer timeout only makes that rarer.',
      breakingRun: (config) => silenceOf(config, timeout, true),
    };
  }
  return {
    kind: 'sound',
    text: `A timeout of ${timeout} s outlasts every delay of this network. A can still suspect B wrongly if B is paused or cut off.`,
  };
}

const A = 0;
const B = 1;

/** B's first heartbeat arrives at once, and the later ones are late or lost until A's timeout expires. */
function silenceOf(config: RunConfig<Heartbeats>, timeout: number, areLost: boolean): readonly Move<Heartbeats>[] {
  const made: Move<Heartbeats>[] = [];
  let world = initialWorld(config);
  const make = (move: Move<Heartbeats>): void => {
    made.push(move);
    world = applyMove(config, world, move);
  };
  for (const packet of world.network) make({ kind: 'deliver', packet });
  for (let second = 1; second <= timeout; second++) {
    make({ kind: 'tick', node: A });
    if (second === timeout) break;
    make({ kind: 'tick', node: B });
    make({ kind: 'fire', node: B, timer: 'heartbeat' });
    if (areLost) for (const packet of world.network) make({ kind: 'drop', packet });
  }
  make({ kind: 'fire', node: A, timer: 'watch' });
  return made;
}
