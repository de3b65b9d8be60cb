import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import {
  hasNewerVersion,
  type PendingQuorumOperation,
  type QuorumRegister,
} from '#simulation/protocols/quorum-register/messages.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
  type MoveNarration,
} from '#simulation/narration/move-narration.ts';

/**
 * Narrates the quorum register. In its state, `held` is a value with its version, and `open` is the client's pending
 * operation. A write's `home` is only set when it's sent to a fallback node, and names the replica that the write is
 * meant for.
 */
export const quorumRegisterNarration: ProtocolNarration<QuorumRegister> = {
  message: (step, message) => {
    const { name, names, senderName, stateBefore, stateAfter } = step;
    switch (message.kind) {
      case 'read': {
        const { value } = stateAfter.durable.held;
        const reason = value === null ? 'it hasn’t stored any value yet' : 'that’s the newest value it has';
        return markRoutine(`${name} returns “${value ?? 'nothing'}” to ${senderName}, because ${reason}`);
      }
      case 'write':
      case 'handOff': {
        const value = message.held.value ?? 'nothing';
        if (message.kind === 'write' && message.home !== null) {
          return `${name} keeps ${value} as a hint and acknowledges the write, because it’s ${names[message.home]}’s fallback node`;
        }
        if (!hasNewerVersion(message.held, stateBefore.durable.held)) {
          return markRoutine(`${name} just acknowledges ${step.messageNoun}, because its own value is at least as new`);
        }
        return message.kind === 'write'
          ? `${name} stores ${value} and sends an ack to ${senderName}, because it has nothing newer`
          : `${name} stores ${value}, because ${senderName} hands off the hint it kept for ${name}`;
      }
      case 'handedOff':
        return stateAfter.durable.hints.length < stateBefore.durable.hints.length
          ? `${name} drops its hint, because ${senderName} has now stored the value itself`
          : describeIgnoredMessage(step, 'it no longer has that hint');
      default: {
        // `value` or `written`: a reply to a client. If `open` is unchanged, the client wasn't waiting for that reply.
        const { open } = stateBefore.volatile;
        return open === null || open === stateAfter.volatile.open
          ? describeLateReply(step)
          : describeQuorumProgress(step, open);
      }
    }
  },
  timer: ({ name, stateAfter, sentMessages }, timer) => {
    if (timer !== 'retry' || !stateAfter.volatile.open) return null;
    const usesFallbackNode = sentMessages.some((message) => message.kind === 'write' && message.home !== null);
    return usesFallbackNode
      ? `${name} retries and also asks a fallback node, because too few replicas acknowledged`
      : null;
  },
};

/**
 * Describes a client receiving a reply that it was waiting for. An operation reads from a quorum in its `ask` phase,
 * and writes to a quorum in its `store` phase. `heard` lists the replicas that have replied in the current phase.
 */
function describeQuorumProgress(
  { name, names, from, stateAfter, clientResponse }: NodeMove<QuorumRegister>,
  pendingBefore: PendingQuorumOperation,
): MoveNarration {
  const pendingAfter = stateAfter.volatile.open;
  if (pendingAfter?.phase === pendingBefore.phase) {
    const repliesText = formatCount(pendingAfter.heard.length, pendingBefore.phase === 'ask' ? 'response' : 'ack');
    return markRoutine(`${name} keeps waiting, because it has only ${repliesText} and needs more for a quorum`);
  }
  // The `ask` phase is complete, and the `store` phase has started.
  if (pendingAfter !== null) {
    return pendingBefore.request.kind === 'read'
      ? `${name} has enough replies, but writes “${pendingAfter.held.value ?? 'nothing'}” back to the replicas, because a read only returns what a quorum has stored`
      : `${name} has seen enough versions, so it writes ${pendingAfter.held.value} with a higher one`;
  }
  // The operation has finished. The `+ 1` is this reply, which isn't in `heard` yet.
  const enoughAcksText = `${formatCount(pendingBefore.heard.length + 1, 'ack is', 'acks are')} enough`;
  if (clientResponse?.kind !== 'read') {
    return `${name} reports ${pendingBefore.held.value} as written, because ${enoughAcksText} for a quorum`;
  }
  if (pendingBefore.phase === 'store') {
    return `${name} reads ${clientResponse.value ?? 'nothing'}, because ${enoughAcksText} for its write-back`;
  }
  const quorumNames = formatList(
    [...pendingBefore.heard, from].toSorted((a, b) => a - b).map((node) => names[node] ?? ''),
  );
  return clientResponse.value === null
    ? `${name} reads nothing, because its quorum, ${quorumNames}, returned no value`
    : `${name} reads ${clientResponse.value}, because that’s the newest value it got from its quorum, ${quorumNames}`;
}
