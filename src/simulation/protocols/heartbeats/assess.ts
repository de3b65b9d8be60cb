/**
 * Checks whether the timeout is longer than any gap between a healthy node's heartbeats. If it isn't, or if heartbeats
 * can be lost, the result includes a run in which the watcher A wrongly suspects the sender B.
 */
import type { ConfigAssessment, AssessmentInput } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { RunConfig } from '#simulation/simulator/world.ts';
import type { Heartbeats } from './protocol.ts';

export function assessHeartbeats({ options, latency, loss }: AssessmentInput): ConfigAssessment<Heartbeats> {
  const timeout = Number(options['timeout']);
  const maxLatencySeconds = Math.ceil(latency[1]);
  // Heartbeats are sent one second apart, and A's clock can be another second ahead of B's.
  const maxSilenceSeconds = maxLatencySeconds + 2;
  if (timeout <= maxSilenceSeconds) {
    return {
      kind: 'unsafe',
      text: `A heartbeat takes up to ${maxLatencySeconds} s, so A’s clock can count ${maxSilenceSeconds} s between two of them. With a timeout of ${timeout} s, A can suspect B although B is well.`,
      buildCounterexample: (config) => buildWrongSuspicionRun(config, timeout, false),
    };
  }
  if (loss > 0) {
    return {
      kind: 'unsafe',
      text: 'If enough heartbeats in a row get lost, A suspects B although B is well. A longer timeout only makes that rarer.',
      buildCounterexample: (config) => buildWrongSuspicionRun(config, timeout, true),
    };
  }
  return {
    kind: 'sound',
    text: `A timeout of ${timeout} s outlasts every delay of this network. A can still suspect B wrongly if B is paused or cut off.`,
  };
}

const WATCHER_A = 0;
const SENDER_B = 1;

/** Builds a run where B's first heartbeat arrives immediately, and the rest are delayed or lost until A times out. */
function buildWrongSuspicionRun(
  config: RunConfig<Heartbeats>,
  timeout: number,
  dropsHeartbeats: boolean,
): readonly Move<Heartbeats>[] {
  const moves: Move<Heartbeats>[] = [];
  let world = initialWorld(config);
  const makeMove = (move: Move<Heartbeats>): void => {
    moves.push(move);
    world = applyMove(config, world, move);
  };
  for (const packet of world.network) makeMove({ kind: 'deliver', packet });
  for (let second = 1; second <= timeout; second++) {
    makeMove({ kind: 'tick', node: WATCHER_A });
    if (second === timeout) break;
    makeMove({ kind: 'tick', node: SENDER_B });
    makeMove({ kind: 'fire', node: SENDER_B, timer: 'heartbeat' });
    if (dropsHeartbeats) for (const packet of world.network) makeMove({ kind: 'drop', packet });
  }
  makeMove({ kind: 'fire', node: WATCHER_A, timer: 'watch' });
  return moves;
}
