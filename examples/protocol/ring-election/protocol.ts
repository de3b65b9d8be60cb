/**
 * Leader election on a ring. Each node can only send to its successor, and the node with the highest number wins. The
 * model leaves out how the ring is repaired after a node fails permanently.
 */
import { clearTimer, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export type RingElectionBrokenRule = 'passesOnLowerNumbers';

interface RingElectionVolatile {
  readonly leader: NodeId | null;
}
type RingElectionMessage = { readonly elect: NodeId } | { readonly leader: NodeId };
export type RingElection = Protocol<null, RingElectionVolatile, RingElectionMessage, 'election timer', string, string>;

const electionTimerEffect = setTimer('election timer', 10, 20);

/** Chang & Roberts 1979. A node's number is its position in the ring. */
export const ringElection = (broken?: RingElectionBrokenRule): RingElection => ({
  name: 'Ring election',
  newDisk: () => null,
  boot: () => ({ volatile: { leader: null }, effects: [electionTimerEffect] }),
  step: (durable, volatile, event, { self, size }) => {
    const successor = (self + 1) % size;
    if (event.kind === 'request') return { durable, volatile, effects: [] };
    // Messages can be lost, so the node retries until it learns who the leader is.
    if (event.kind === 'timer') {
      return { durable, volatile, effects: [send(successor, { elect: self }), electionTimerEffect] };
    }

    const { message } = event;
    if ('leader' in message) {
      const forwardEffects = message.leader === self ? [] : [send(successor, message)];
      return {
        durable,
        volatile: { leader: message.leader },
        effects: [clearTimer('election timer'), ...forwardEffects],
      };
    }
    // Only the highest number is forwarded by every node and returns to its sender.
    if (message.elect === self) {
      return { durable, volatile: { leader: self }, effects: [send(successor, { leader: self })] };
    }
    const candidate = broken === 'passesOnLowerNumbers' ? message.elect : Math.max(message.elect, self);
    return { durable, volatile, effects: [send(successor, { elect: candidate })] };
  },
  labels,
});

const labels: RingElection['labels'] = {
  message: (message) =>
    'leader' in message ? `${nodeLetter(message.leader)} leads` : `elect ${nodeLetter(message.elect)}`,
  describeMessage: (message) =>
    'leader' in message
      ? { brief: `${nodeLetter(message.leader)} leads`, noun: `announcement of leader ${nodeLetter(message.leader)}` }
      : { brief: `elect ${nodeLetter(message.elect)}`, noun: `vote for ${nodeLetter(message.elect)}` },
  timer: (timer) => timer,
  request: (request) => request,
  requestSentence: (request) => request,
  response: (response) => response,
  role: (_, { leader }, self) => (leader === self ? 'leader' : null),
  summary: (_, volatile, self) =>
    volatile === null
      ? {}
      : {
          isInCharge: volatile.leader === self,
          facts: [{ name: 'leader', value: volatile.leader === null ? 'unknown' : nodeLetter(volatile.leader) }],
        },
};
