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

export const quorumRegisterNarration: ProtocolNarration<QuorumRegister> = {
  message: (step, message) => {
    const { name, names, sender, was, is } = step;
    switch (message.kind) {
      case 'read': {
        const { value } = is.durable.held;
        const reason = value === null ? 'it hasn’t stored any value yet' : 'that’s the newest value it has';
        return markRoutine(`${name} returns “${value ?? 'nothing'}” to ${sender}, because ${reason}`);
      }
      case 'write':
      case 'handOff': {
        const value = message.held.value ?? 'nothing';
        if (message.kind === 'write' && message.home !== null) {
          return `${name} keeps ${value} as a hint and acknowledges the write, because it’s ${names[message.home]}’s fallback node`;
        }
        if (!hasNewerVersion(message.held, was.durable.held)) {
          return markRoutine(`${name} just acknowledges ${step.messageNoun}, because its own value is at least as new`);
        }
        return message.kind === 'write'
          ? `${name} stores ${value} and sends an ack to ${sender}, because it has nothing newer`
          : `${name} stores ${value}, because ${sender} hands off the hint it kept for ${name}`;
      }
      case 'handedOff':
        return is.durable.hints.length < was.durable.hints.length
          ? `${name} drops its hint, because ${sender} has now stored the value itself`
          : describeIgnoredMessage(step, 'it no longer has that hint');
      default: {
        const { open } = was.volatile;
        return open === null || open === is.volatile.open ? describeLateReply(step) : counts(step, open);
      }
    }
  },
  timer: ({ name, is, sent }, timer) => {
    if (timer !== 'retry' || !is.volatile.open) return null;
    const hasStandIn = sent.some((message) => message.kind === 'write' && message.home !== null);
    return hasStandIn ? `${name} retries and also asks a fallback node, because too few replicas acknowledged` : null;
  },
};

/** A client has got an answer that it was waiting for. */
function counts(
  { name, names, from, is, response }: NodeMove<QuorumRegister>,
  open: PendingQuorumOperation,
): MoveNarration {
  const now = is.volatile.open;
  if (now?.phase === open.phase) {
    const got = formatCount(now.heard.length, open.phase === 'ask' ? 'response' : 'ack');
    return markRoutine(`${name} keeps waiting, because it has only ${got} and needs more for a quorum`);
  }
  if (now !== null) {
    return open.request.kind === 'read'
      ? `${name} has enough replies, but writes “${now.held.value ?? 'nothing'}” back to the replicas, because a read only returns what a quorum has stored`
      : `${name} has seen enough versions, so it writes ${now.held.value} with a higher one`;
  }
  const enough = `${formatCount(open.heard.length + 1, 'ack is', 'acks are')} enough`;
  if (response?.kind !== 'read') return `${name} reports ${open.held.value} as written, because ${enough} for a quorum`;
  if (open.phase === 'store') {
    return `${name} reads ${response.value ?? 'nothing'}, because ${enough} for its write-back`;
  }
  const quorum = formatList(
    [...open.heard, from].toSorted((one, other) => one - other).map((node) => names[node] ?? ''),
  );
  return response.value === null
    ? `${name} reads nothing, because its quorum, ${quorum}, returned no value`
    : `${name} reads ${response.value}, because that’s the newest value it got from its quorum, ${quorum}`;
}
