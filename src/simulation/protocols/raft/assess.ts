/**
 * Assesses how many failures a Raft cluster tolerates, and whether its election timeout suits the network's latency.
 */
import type { ConfigAssessment, AssessmentInput } from '#simulation/protocols/kit/catalog-entry.ts';
import { HEARTBEAT_MS } from './replication.ts';

export function assessRaft({ size, options, latency }: AssessmentInput): ConfigAssessment {
  const { shortestTimeout: minTimeoutMs, longestTimeout: maxTimeoutMs } = options as Record<
    'shortestTimeout' | 'longestTimeout',
    number
  >;
  // The negated comparison also rejects `NaN`.
  if (!(minTimeoutMs >= 1)) return { kind: 'invalid', text: 'An election timeout has to be at least 1 ms.' };
  if (minTimeoutMs > maxTimeoutMs) {
    return {
      kind: 'invalid',
      text: `The shortest election timeout (${minTimeoutMs} ms) cannot be longer than the longest (${maxTimeoutMs} ms).`,
    };
  }
  const [minLatencyMs, maxLatencyMs] = latency;
  if (2 * minLatencyMs >= maxTimeoutMs) {
    return {
      kind: 'stalls',
      text: `A vote takes at least ${2 * minLatencyMs} ms to come back, but a candidate gives up after ${maxTimeoutMs} ms at most. Raise the election timeout.`,
    };
  }
  if (minTimeoutMs === maxTimeoutMs) {
    return {
      kind: 'stalls',
      text: 'All servers time out at the same moment and split the vote. Make the longest election timeout longer.',
    };
  }
  if (minTimeoutMs <= HEARTBEAT_MS) {
    return {
      kind: 'stalls',
      text: `Heartbeats come every ${HEARTBEAT_MS} ms, so followers can time out although their leader is well. Raise the election timeout.`,
    };
  }
  // The timeout has to outlast both a vote's round trip and the longest gap between two heartbeats arriving.
  if (minTimeoutMs <= Math.max(2 * maxLatencyMs, HEARTBEAT_MS + maxLatencyMs - minLatencyMs)) {
    return {
      kind: 'stalls',
      text: `A message takes up to ${maxLatencyMs} ms, so a timeout of ${minTimeoutMs} ms can expire before votes or heartbeats arrive. Raise the election timeout.`,
    };
  }
  const majority = Math.floor(size / 2) + 1;
  const toleratedFailures = size - majority;
  const toleranceText =
    toleratedFailures === 0 ? 'stops when either server fails' : `keeps working with ${toleratedFailures} of them down`;
  const evenSizeNote =
    size % 2 === 0 && toleratedFailures > 0 ? ` A cluster of ${size - 1} tolerates just as many failures.` : '';
  return {
    kind: 'sound',
    text: `A majority is ${majority} of ${size} servers, so the cluster ${toleranceText}.${evenSizeNote}`,
  };
}
