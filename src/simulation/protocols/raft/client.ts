/**
 * A Raft client. It tries each server in turn until one replies that the client's entry is committed (Ongaro &
 * Ousterhout 2014, §8).
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeEvent, NodeId } from '#simulation/simulator/protocol.ts';
import type { ClientMemory, PendingRequest, Raft, RaftDurable, RaftMessage, RaftTimer } from './messages.ts';

export const bootClient = (): ReturnType<Raft['boot']> => ({
  volatile: { role: 'client', server: 0, pending: null },
  effects: [],
});

export function stepClient(
  serverCount: number,
  durable: RaftDurable,
  volatile: ClientMemory,
  event: NodeEvent<RaftMessage, RaftTimer, string>,
): ReturnType<Raft['step']> {
  const { server, pending } = volatile;
  /** Sends the request to server `to`, and sets the retry timer. */
  const ask = (to: NodeId, request: PendingRequest): ReturnType<Raft['step']> => ({
    durable,
    volatile: { role: 'client', server: to, pending: request },
    effects: [setTimer('retry', 150, 200), send(to, { kind: 'ClientRequest', ...request })],
  });
  if (event.kind === 'request') return ask(server, { operation: event.operation, value: event.request });
  if (event.kind === 'timer' && pending) return ask((server + 1) % serverCount, pending);
  const isExpectedReply =
    event.kind === 'message' && event.message.kind === 'ClientReply' && event.message.operation === pending?.operation;
  if (!isExpectedReply) return { durable, volatile, effects: [] };
  return {
    durable,
    volatile: { role: 'client', server: event.from, pending: null },
    effects: [clearTimer('retry'), respond(event.message.operation, 'committed')],
  };
}
