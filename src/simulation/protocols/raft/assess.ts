/** What a Raft cluster of a given size survives, and whether its election timeout suits its network. */
import type { ConfigAssessment, AssessmentInput } from '#simulation/protocols/kit/catalog-entry.ts';
import { HEARTBEAT_MS } from './replication.ts';

export function assessRaft({ size, options, latency }: AssessmentInput): ConfigAssessment {
  const { shortestTimeout: least, longestTimeout: most } = options as Record<
    'shortestTimeout' | 'longestTimeout',
    number
  >;
  if (!(least >= 1)) return { kind: 'invalid', text: 'An election timeout has to be at least 1 ms.' };
  if (least > most) {
    return {
      kind: 'invalid',
      text: `The shortest election timeout (${least} ms) cannot be longer than the longest (${most} ms).`,
    };
  }
  const [fastest, slowest] = latency;
  if (2 * fastest >= most) {
    return {
      kind: 'stalls',
      text: `A vote takes at least ${2 * fastest} ms to come back, but a candidate gives up after ${most} ms at most. Raise the election timeout.`,
    };
  }
  if (least === most) {
    return {
      kind: 'stalls',
      text: 'All servers time out at the same moment and split the vote. Make the longest election timeout longer.',
    };
  }
  if (least <= HEARTBEAT_MS) {
    return {
      kind: 'stalls',
      text: `Heartbeats come every ${HEARTBEAT_MS} ms, so followers can time out although their leader is well. Raise the election timeout.`,
    };
  }
  if (least <= Math.max(2 * slowest, HEARTBEAT_MS + slowest - fastest)) {
    return {
      kind: 'stalls',
      text: `A message takes up to ${slowest} ms, so a timeout of ${least} ms can expire before votes or heartbeats arrive. Raise the election timeout.`,
    };
  }
  const majority = Math.floor(size / 2) + 1;
  const spare = size - majority;
  const survives = spare === 0 ? 'stops when either server fails' : `keeps working with ${spare} of them down`;
  const even = size % 2 === 0 && spare > 0 ? ` A cluster of ${size - 1} tolerates just as many failures.` : '';
  return { kind: 'sound', text: `A majority is ${majority} of ${size} servers, so the cluster ${survives}.${even}` };
}
