import type { RegisterResponse } from '#simulation/protocols/kit/families/register-history.ts';
import type { SplitLink } from '#simulation/protocols/split-link/protocol.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRoutine,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

/**
 * Narrates two replicas whose link can be cut. Node 0 is the primary, and the other replica forwards requests to it.
 */
export const splitLinkNarration: ProtocolNarration<SplitLink> = {
  message: (step, message) => {
    const { name, names, senderName, messageNoun, stateBefore, stateAfter, sentMessages, clientResponse } = step;
    if (message.kind === 'copy') {
      return stateAfter.durable === stateBefore.durable
        ? describeIgnoredMessage(step, 'its own value is at least as new')
        : `${name} now holds ${stateAfter.durable.value}, because ${senderName}’s value is newer than its own`;
    }
    if (message.kind === 'answer') {
      if (clientResponse) return `${name} ${describeOutcome(clientResponse, senderName)}`;
      return sentMessages.length === 0
        ? describeLateReply(step)
        : markRoutine(`${name} forwards ${messageNoun}, because its client is waiting for it`);
    }
    // `ask` or `forward`: a request from a client, or from the other replica.
    const { request } = message;
    const requestText = request.kind === 'read' ? 'the read' : `the write of ${request.value}`;
    if (sentMessages[0]?.kind === 'forward') {
      return `${name} forwards ${requestText}, because ${names[0]} is the primary`;
    }
    return request.kind === 'read'
      ? markRoutine(`${name} immediately returns “${stateAfter.durable.value ?? 'nothing'}”, because it is the primary`)
      : `${name} stores and acknowledges ${request.value} right away, because it is the primary`;
  },
  timer: ({ name, names, stateBefore, stateAfter }, timer) => {
    // `open` is the client request that this node is still waiting to answer.
    const { open } = stateBefore.volatile;
    if (timer === 'copy' || open === null) return null;
    const reason = `because it hasn’t heard from ${names[0]}`;
    if (timer === 'refuse') return `${name} rejects its client’s request, ${reason}`;
    // The remaining timer is `answerAlone`.
    return open.request.kind === 'read'
      ? `${name} returns “${stateAfter.durable.value ?? 'nothing'}” from its own copy, ${reason}`
      : `${name} stores ${open.request.value} locally and acknowledges it, ${reason}`;
  },
};

function describeOutcome(response: RegisterResponse, replicaName: string): string {
  if (response.kind === 'read') {
    return `reads ${response.value ?? 'nothing'}, because that’s what ${replicaName} returns`;
  }
  return response.kind === 'written'
    ? `counts its write as done, because ${replicaName} acknowledges it`
    : `gets no result, because ${replicaName} rejected the request`;
}
